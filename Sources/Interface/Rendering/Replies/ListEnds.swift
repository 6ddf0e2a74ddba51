import EngineAPI

/// The first and last elements of a list reply that fit in the window, rendered as lines.
struct ListEnds {
  private(set) var head: [[UInt8]] = []
  private(set) var tail: [[UInt8]] = []
  /// The total number of elements, including hidden ones.
  let count: Int

  var hiddenCount: Int { count - head.count - tail.count }

  /// - Parameter width: the window width, at which longer lines wrap.
  /// - Returns: nil if everything fits or the reply is not a list.
  init?(of reply: Reply, linesMax: Int, width: Int, _ writer: TerminalReply) {
    let write: (_ index: Int, _ bytes: inout [UInt8]) -> Void
    switch reply {
    case .array(let elements), .push(let elements):
      count = elements.count
      write = { writer.write(elements, at: $0, mark: ")", indentation: 0, to: &$1) }
    case .set(let elements):
      count = elements.count
      write = { writer.write(elements, at: $0, mark: "~", indentation: 0, to: &$1) }
    case .map(let elements):
      count = elements.count / 2
      write = { writer.write(map: elements, at: $0, indentation: 0, to: &$1) }
    default: return nil
    }
    func element(_ index: Int) -> [UInt8] {
      var bytes: [UInt8] = []
      write(index, &bytes)
      return bytes
    }
    func lineCount(of bytes: [UInt8]) -> Int {
      bytes.split(separator: 0x0A).reduce(0) { $0 + max(1, ($1.count + width - 1) / width) }
    }
    var headLineCount = 0
    while head.count < count, headLineCount <= linesMax {
      head.append(element(head.count))
      headLineCount += lineCount(of: head[head.count - 1])
    }
    guard headLineCount > linesMax else { return nil }
    // Reserve one line for the "not shown" marker.
    let tailMax = (linesMax - 1) / 2
    while head.count > 1, headLineCount > linesMax - 1 - tailMax {
      headLineCount -= lineCount(of: head.removeLast())
    }
    var tailLineCount = 0
    while hiddenCount > 0 {
      let next = element(count - tail.count - 1)
      tailLineCount += lineCount(of: next)
      guard tail.isEmpty || tailLineCount <= tailMax else { break }
      tail.append(next)
    }
    tail.reverse()
    if hiddenCount == 0 { return nil }
  }
}
