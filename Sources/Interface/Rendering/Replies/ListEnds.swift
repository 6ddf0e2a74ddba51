import EngineAPI

/// The first and the last elements of a list, as many as a window has room for, as lines.
struct ListEnds {
  private(set) var head: [[UInt8]] = []
  private(set) var tail: [[UInt8]] = []
  /// Of all elements.
  let count: Int

  var hiddenCount: Int { count - head.count - tail.count }

  /// - Parameter width: of the window, in which longer lines take several rows.
  /// - Returns: nil if nothing has to be hidden, or the reply is no list.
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
    // One line is the mark of what is hidden.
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
