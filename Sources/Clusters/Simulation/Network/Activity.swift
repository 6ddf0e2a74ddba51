/// The messages and events that one statement caused, including those after its response.
package final class Activity {
  package struct Event: Equatable, Sendable {
    package var time: Tick
    package var kind: Trace.Kind
    /// The name of a message, or a description of a node's action.
    package var text: String

    package var line: Trace.Line {
      let location =
        switch kind {
        case .arrival(let from, let to, _) where from == to: "client → n\(to + 1)"
        case .arrival(let from, let to, _): "n\(from + 1) → n\(to + 1)"
        case .loss(let from, let to, _): "n\(from + 1) ⇥ n\(to + 1)"
        case .remark(let node): "n\(node + 1)"
        case .fault: ""
        }
      let suffix = if case .loss = kind { ", lost" } else { "" }
      return Trace.Line(time: time, location: location, words: text + suffix, kind: kind)
    }
  }

  private static let eventCountMax = 1000

  package private(set) var events: [Event] = []
  /// The number of events dropped because of the limit.
  package private(set) var omittedCount = 0
  /// Messages that have been sent and have not arrived yet.
  package internal(set) var inFlightCount = 0

  package init() { events.reserveCapacity(16) }

  func record(_ event: Event) {
    if events.count < Self.eventCountMax { events.append(event) } else { omittedCount += 1 }
  }
}
