import EngineAPI
import Simulation

/// The state that `\view cluster` needs from before a fault. No node can read it.
struct FaultMemory {
  /// Off while a cluster opens, and for the unwatched runs of `\shake`.
  var isEnabled = false
  /// Each node's box when it last stopped.
  var boxes: [Int: NodeBox] = [:]
  /// By log: the leader that a fault may have deposed.
  private(set) var leaders: [String: Int] = [:]

  /// The losses that were visible at the last fault or repair, which may since have erased them.
  private(set) var losses: [FigureNote] = []
  /// The last loss of acknowledged writes that a later fault has replaced in ``losses``.
  private(set) var earlierLoss: FigureText?

  func remembering(_ picture: ClusterPicture, before fault: Fault) -> Self {
    var memory = self
    if !fault.isRepair || !picture.lossNotes.isEmpty { memory.losses = picture.lossNotes }
    guard !fault.isRepair else { return memory }
    memory.earlierLoss = losses.last { $0.label == "data lost" }?.text ?? earlierLoss
    let stopped: Int? = if case .stop(let node) = fault { node } else { nil }
    for log in picture.logs {
      if let leader = log.leader, stopped ?? leader == leader { memory.leaders[log.id] = leader }
    }
    guard let stopped, picture.network.state(of: stopped) != .stopped,
      var box = picture.sketch.boxes[stopped]
    else { return memory }
    // The closures would keep the node's engine alive.
    for index in box.logs.indices { box.logs[index].contains = { _ in nil } }
    (box.status, box.timer) = ("was \(box.role)", nil)
    memory.boxes[stopped] = box
    return memory
  }
}

extension ClusterSketch {
  /// One for each log, in the order in which the boxes list them.
  func comparisons(on network: ClusterNetwork) -> [LogComparison] {
    var (ids, tails) = ([String](), [String: [Int: LogTail]]())
    for (node, box) in boxes.sorted(by: { $0.key < $1.key }) {
      for tail in box.logs {
        if tails[tail.id] == nil { ids.append(tail.id) }
        tails[tail.id, default: [:]][node] = tail
      }
    }
    return ids.map { LogComparison($0, tails[$0] ?? [:], network) }
  }
}
