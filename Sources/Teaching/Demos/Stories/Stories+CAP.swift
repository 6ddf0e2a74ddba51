import EngineAPI
import Simulation
import Topologies

extension Stories {
  /// The same partition and requests under Raft, and then without a leader.
  static func cap(_ settings: Settings) throws(EngineError) -> [Playback.Frame] {
    let count = settings.value(of: "nodes")
    let minority = Array(0..<(count - 1) / 2)
    let story = try ClusterStory("kv raft nodes=\(count)", settings)
    story.begin()
    try story.send("SET stock 1", as: "Ann")
    story.pass(10 * Ticks.millisecond)
    story.scene(
      "Raft", "A shop has one tent in stock, and Raft copies that number to \(count) nodes.")
    try story.command(.fault(.partition([minority])))
    try story.wait { story.raft?.leader ?? 0 >= (count - 1) / 2 }
    story.pass(20 * Ticks.millisecond)
    guard try story.send("SET stock 0", as: "Ann", at: story.raft?.leader).hasSucceeded else {
      return []
    }
    story.pass(10 * Ticks.millisecond)
    story.scene(
      "cut", "The network splits, and Ann buys the tent on the side that has a majority.",
      isFault: true)
    guard try !story.send("GET stock", as: "Bob", at: 0).hasSucceeded else { return [] }
    story.scene(
      "error", "Bob asks the minority and gets an error: Raft stays consistent, but not available.")
    return story.scenes + (try leaderless(settings, minority: minority))
  }

  private static func leaderless(_ settings: Settings, minority: [Int]) throws(EngineError)
    -> [Playback.Frame]
  {
    let (count, r, w) = (
      settings.value(of: "nodes"), settings.value(of: "r"), settings.value(of: "w")
    )
    let story = try ClusterStory(
      "kv quorum nodes=\(count) n=\(count) r=\(r) w=\(w)", settings, setup: ["SET stock 1"])
    story.begin()
    try story.command(.fault(.partition([minority])))
    let write = try story.send("SET stock 0", as: "Ann", at: count - 1)
    story.pass(10 * Ticks.millisecond)
    story.scene(
      "leaderless",
      "Now the same split without a leader: Ann's purchase needs \(counted(w, "replica")), and "
        + (write.hasSucceeded ? "succeeds." : "fails."), isFault: true)
    let read = try story.send("GET stock", as: "Bob", at: 0)
    story.pass(10 * Ticks.millisecond)
    if let value = read.value {
      let verdict =
        write.hasSucceeded && value != "0" ? ", which is stale: available, but not consistent" : ""
      story.scene("read", "Bob asks the minority and reads \(value)\(verdict).")
    } else {
      story.scene(
        "error", "Bob's read needs \(r) replicas, so the minority is unavailable here too.")
    }
    story.pass(settings.value(of: "duration"))
    try story.command(.fault(.heal))
    story.pass(30 * Ticks.second)
    let later = try story.send("GET stock", as: "Bob", at: 0)
    story.scene(
      "heal",
      "The network heals, the replicas catch up, and Bob now reads \(later.value ?? "an error").")
    return story.scenes
  }
}
