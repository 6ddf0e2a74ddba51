/// A doubly linked list of call and return events in time order. The linearizability search removes
/// and restores operations in it.
struct EventList {
  static let head = 0

  private(set) var next: [Int]
  private var previous: [Int]
  /// The operation that each call event invokes; nil for a return event.
  private(set) var called: [Int?] = [nil]
  /// The return event of each call event; nil if the operation never returned.
  private var end: [Int?] = [nil]

  /// - Parameter operations: sorted by call time.
  init(_ operations: [Operation]) {
    var times = operations.indices.map { (time: operations[$0].call, isEnd: false, number: $0) }
    for (number, operation) in operations.enumerated() {
      if let time = operation.end { times.append((time, true, number)) }
    }
    // On equal times, calls sort before returns, so the operations count as concurrent.
    times.sort { ($0.time, $0.isEnd ? 1 : 0, $0.number) < ($1.time, $1.isEnd ? 1 : 0, $1.number) }
    var calls = [Int](repeating: 0, count: operations.count)
    for (index, event) in times.enumerated() {
      if event.isEnd {
        end[calls[event.number]] = index + 1
      } else {
        calls[event.number] = index + 1
      }
      called.append(event.isEnd ? nil : event.number)
      end.append(nil)
    }
    next = Array(1...times.count + 1)
    previous = Array(-1..<times.count)
    next[times.count] = Self.head
  }

  /// Removes a call event and its return event from the list.
  mutating func lift(_ call: Int) {
    unlink(call)
    if let end = end[call] { unlink(end) }
  }

  /// Restores the most recently lifted call and its return event.
  mutating func unlift(_ call: Int) {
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
