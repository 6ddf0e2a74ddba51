import ChangeCapture

/// The steps that have started, paused, moved and ended flows. The flows that run are those that
/// the applied steps give, so undoing a step needs no code of its own.
struct FlowHistory {
  enum Action {
    /// Starts the flow with this ``LiveFlow/number``.
    case begin(Int)
    /// Applies to all flows from a family.
    case pause(Bool, family: String)
    case end(family: String)
    /// The flows that use the entry's lineage continue on another.
    case move(to: Int)
    /// The flows that read from the entry's lineage cannot continue.
    case lose(reason: String)
  }

  struct Entry {
    var step: UInt64
    /// The host whose journal has the step.
    var lineage: Int
    var action: Action
    /// Whether it stays as it is once its `\topology` can no longer be undone.
    var isOfTopology = false
    var isApplied = true
  }

  /// The lineages that one flow has used. A target can go back alone, because it stores its offset
  /// with its data. Those upstream cannot.
  typealias Route = (upstream: Set<Int>, all: Set<Int>)

  var entries: [Entry] = []
  /// Every flow as it was started, with its latest counters.
  var started: [LiveFlow] = []

  mutating func store(_ flows: [LiveFlow]) {
    for live in flows { started[live.number].flow = live.flow }
  }

  var running: [LiveFlow] {
    var flows: [LiveFlow] = []
    for entry in entries where entry.isApplied {
      switch entry.action {
      case .begin(let number):
        flows.removeAll { $0.name == started[number].name }
        flows.append(started[number])
        flows[flows.count - 1].flow.forgetTopic()
      case .end(let family): flows.removeAll { $0.flow.sourceFamily == family }
      case .pause(let isPaused, let family):
        for index in flows.indices where flows[index].flow.sourceFamily == family {
          flows[index].isPaused = isPaused
        }
      case .move(let new):
        for index in flows.indices { flows[index].lineages.replace([entry.lineage], with: [new]) }
      case .lose(let reason):
        for index in flows.indices where flows[index].upstream.contains(entry.lineage) {
          flows[index].stopReason = reason
        }
      }
    }
    return flows
  }

  /// Includes the flows that have ended.
  var routes: [Route] {
    var routes: [Route] = []
    for entry in entries where entry.isApplied {
      switch entry.action {
      case .begin(let number):
        routes.append((Set(started[number].upstream), Set(started[number].lineages)))
      case .move(let new):
        for index in routes.indices where routes[index].all.contains(entry.lineage) {
          routes[index].all.insert(new)
          if routes[index].upstream.contains(entry.lineage) { routes[index].upstream.insert(new) }
        }
      default: break
      }
    }
    return routes
  }
}
