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
    /// The flow with this number cannot continue.
    case stop(Int, reason: String)
  }

  struct Entry {
    var step: UInt64
    /// The host that the step acted on.
    var lineage: Int
    var action: Action
    /// Whether it follows a ``ForkLayout/TopologyChange``, instead of that host's journal.
    var isOfTopology = false
    var isApplied = true
  }

  /// The lineages that one flow has used. A target can go back alone, because it stores its offset
  /// with its data. Those upstream cannot.
  typealias Route = (upstream: Set<Int>, all: Set<Int>)

  var entries: [Entry] = []
  /// The forks that kept a flow's writes when those were undone in the original.
  var staleLineages: Set<Int> = []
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
      case .stop(let number, let reason):
        for index in flows.indices where flows[index].number == number {
          flows[index].stopReason = reason
        }
      }
    }
    return flows
  }

  /// The routes of the flows that ran in a step or later.
  func routes(from step: UInt64) -> [Route] {
    var routes: [(live: LiveFlow, route: Route)] = []
    for entry in entries where entry.isApplied {
      switch entry.action {
      case .begin(let number):
        let live = started[number]
        if entry.step < step { routes.removeAll { $0.live.name == live.name } }
        routes.append((live, (Set(live.upstream), Set(live.lineages))))
      case .end(let family) where entry.step < step:
        routes.removeAll { $0.live.flow.sourceFamily == family }
      case .move(let new):
        for (index, (_, route)) in routes.enumerated() where route.all.contains(entry.lineage) {
          routes[index].route.all.insert(new)
          if route.upstream.contains(entry.lineage) { routes[index].route.upstream.insert(new) }
        }
      default: break
      }
    }
    return routes.map(\.route)
  }
}
