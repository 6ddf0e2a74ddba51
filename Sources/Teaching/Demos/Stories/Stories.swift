import EngineAPI
import Simulation
import Topologies

/// The scenes that the screen plays before a demo's measurements. They run on real engines, and
/// each sentence either follows from a wait that succeeded or quotes a result.
enum Stories {
  typealias Settings = Demonstration.Settings

  static let byDemonstration: [String: Demonstration.Story] = [
    "cap": cap, "raft": raft, "ring": ring, "gossip": gossip, "2pc": twoPhaseCommit,
  ]

  static func name(_ node: Int) -> String { "n\(node + 1)" }

  static func raft(_ settings: Settings) throws(EngineError) -> [Playback.Frame] {
    let (count, timeout) = (
      settings.value(of: "nodes"), Ticks.exactText(settings.value(of: "timeout"))
    )
    let story = try ClusterStory("kv raft nodes=\(count) failover_after=\(timeout)", settings)
    guard let raft = story.raft, let old = raft.leader else { return [] }
    story.begin()
    try story.send("SET stock 5", as: "Ann", at: old)
    story.pass(10 * Ticks.millisecond)
    story.scene(
      "write", "The leader, \(name(old)), commits Ann's write once a majority has it in the log.")
    try story.command(.fault(.stop(old)))
    try story.wait(for: "election timeout")
    story.scene(
      "crash",
      "The leader crashes, and without its heartbeats a follower's election timer runs out.",
      isFault: true)
    try story.wait(for: "becomes candidate")
    story.scene(
      "pre-vote", "A follower becomes a candidate only after a majority says that it could win.")
    try story.wait { raft.leader != nil }
    let new = raft.leader ?? old
    story.scene(
      "vote",
      "\(name(new)) gets \(count / 2 + 1) of \(count) votes, and becomes the leader of term "
        + "\(raft[new].currentTerm)."
    )
    story.pass(10 * Ticks.millisecond)
    let read = try story.send("GET stock", as: "Bob", at: new)
    story.scene(
      "read",
      "Bob reads \(read.value ?? "an error"): only a node that has every committed write "
        + "can be elected."
    )
    try story.command(.fault(.start(old)))
    try story.wait { raft[old].commitIndex == raft[new].log.lastIndex }
    story.scene(
      "rejoin",
      "\(name(old)) restarts as a follower, and copies the part of the log that it missed.")
    return story.scenes
  }

  static func gossip(_ settings: Settings) throws(EngineError) -> [Playback.Frame] {
    let (story, nodes) = (try ClusterStory("cql cluster nodes=6", settings), 0..<6)
    guard let gossip = story.gossip else { return [] }
    func heartbeat(at node: Int) -> Int { gossip.views[node][0]?.heartbeat ?? 0 }
    story.pass(5 * Ticks.second)
    let routine = story.network.history.routinePrefixes
    story.network.history.routinePrefixes = []
    let news = heartbeat(at: 0) + 1
    try story.wait { heartbeat(at: 0) == news }
    var informed: [Int] { nodes.filter { heartbeat(at: $0) >= news } }
    story.annotate = { _, picture in
      for node in nodes {
        let text: FigureText =
          heartbeat(at: node) >= news ? "\("● has the update", .good)" : "\("○ not yet", .dim)"
        picture.nodes[node].rows = [.text(text), .text("n1's heartbeat: \(heartbeat(at: node))")]
      }
    }
    let start = story.network.now
    story.begin()
    story.scene(
      "update", "n1 raises its heartbeat counter to \(news), and no other node knows that yet.")
    try story.wait { informed.count >= 2 }
    story.scene(
      "exchange",
      "Once a second, each node exchanges its state with one random peer, so "
        + "\(name(informed[1])) learns it."
    )
    try story.wait { informed.count == nodes.count }
    story.scene(
      "spread",
      "The peers pass it on, and after \(Ticks.text(story.network.now - start)) every node "
        + "has it, without a broadcast."
    )
    (story.network.history.routinePrefixes, story.annotate) = (routine, { _, _ in })
    try story.command(.fault(.stop(0)))
    story.pass(10 * Ticks.second)
    story.scene(
      "crash", "n1 crashes, so its counter stops, and each node's suspicion level (phi) rises.",
      isFault: true)
    try story.wait { nodes.dropFirst().allSatisfy { !gossip.liveNodes[$0].contains(0) } }
    story.scene(
      "detection",
      "Each node marks n1 down by itself when its own phi passes \(Int(gossip.phiMax)).")
    return story.scenes
  }

  static func twoPhaseCommit(_ settings: Settings) throws(EngineError) -> [Playback.Frame] {
    let ids = 1...settings.value(of: "nodes") + 1
    let story = try ClusterStory(
      "sql sharded by=id range=" + ids.dropFirst().map(String.init).joined(separator: ","),
      settings,
      setup: ["CREATE TABLE stock (id int PRIMARY KEY, qty int)"]
        + ids.map { "INSERT INTO stock VALUES (\($0), 9)" })
    func order() throws(EngineError) -> ClusterStory.Request {
      try story.send(
        "UPDATE stock SET qty = qty - 1", shownAs: "UPDATE a row on each shard", as: "Ann")
    }
    story.begin()
    guard try order().hasSucceeded else { return [] }
    story.pass(10 * Ticks.millisecond)
    story.scene(
      "commit",
      "The coordinator asks each shard to prepare, and commits only after all have voted yes.")
    try story.command(.stopDuringCommit("n1", .prepared))
    guard try !order().hasSucceeded else { return [] }
    story.pass(10 * Ticks.millisecond)
    story.scene(
      "crash", "In Ann's next transaction, the coordinator crashes after the shards have prepared.",
      isFault: true)
    let blocked = try story.send(
      "UPDATE stock SET qty = 0 WHERE id = 2", shownAs: "UPDATE the row on n2", as: "Bob",
      waits: false)
    story.pass(settings.value(of: "downtime"))
    guard blocked.result == nil else { return [] }
    story.scene(
      "in doubt",
      "A prepared shard cannot decide alone, so it keeps its locks, and Bob has to wait.")
    try story.command(.fault(.start(0)))
    try story.wait { blocked.hasSucceeded }
    story.pass(300 * Ticks.millisecond)
    story.scene(
      "recovery",
      "The coordinator restarts and finds no commit in its log, so all roll back and Bob continues."
    )
    return story.scenes
  }
}
