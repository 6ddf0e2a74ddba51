/// Calls and ends of operations by time, of which some are lifted out and put back.
struct EventList {
  static let head = 0

  private(set) var next: [Int]
  private var previous: [Int]
  /// The operation of an event; nil for the end of one.
  private(set) var called: [Int?] = [nil]
  /// Where the operation of a call ends; nil if it never does.
  private var end: [Int?] = [nil]

  /// - Parameter operations: by their calls.
  init(_ operations: [Operation]) {
    var times = operations.indices.map { (time: operations[$0].call, isEnd: false, number: $0) }
    for (number, operation) in operations.enumerated() {
      if let time = operation.end { times.append((time, true, number)) }
    }
    // What is called at the moment in which another one ends may come before it.
    times.sort { ($0.time, $0.isEnd ? 1 : 0, $0.number) < ($1.time, $1.isEnd ? 1 : 0, $1.number) }
    var calls = [Int](repeating: 0, count: operations.count)
    for (place, event) in times.enumerated() {
      if event.isEnd {
        end[calls[event.number]] = place + 1
      } else {
        calls[event.number] = place + 1
      }
      called.append(event.isEnd ? nil : event.number)
      end.append(nil)
    }
    next = Array(1...times.count + 1)
    previous = Array(-1..<times.count)
    next[times.count] = Self.head
  }

  /// Takes a call and its end out.
  mutating func lift(_ call: Int) {
    unlink(call)
    if let end = end[call] { unlink(end) }
  }

  /// Puts back what was lifted last.
  mutating func putBack(_ call: Int) {
    if let end = end[call] { link(end) }
    link(call)
  }

  private mutating func unlink(_ event: Int) {
    next[previous[event]] = next[event]
    previous[next[event]] = previous[event]
  }

  private mutating func link(_ event: Int) {
    next[previous[event]] = event
    previous[next[event]] = event
  }
}
