import EngineAPI
import Simulation
import Topologies

private let minimum = Demonstration.Parameter.count(
  "min_insync", 2, in: 1...3, "the topic's min.insync.replicas")

extension Demonstration {
  static let inSyncReplicasDemonstration = Demonstration(
    name: "isr", summary: "Kafka's in-sync replicas (ISR): what acks=all and acks=1 guarantee",
    family: "stream", source: .engine, parameters: [minimum]
  ) { settings in
    do throws(EngineError) {
      return try InSyncReplicasRun(settings, isRecorded: false).report
    } catch {
      return DemonstrationReport(
        "The demo could not finish.", figures: [],
        verdicts: [Verdict("the demo runs", holds: false)], conclusion: error.message)
    }
  }.withStory { (settings) throws(EngineError) in
    try InSyncReplicasRun(settings, isRecorded: true).story.scenes
  }
}

/// One partition on three brokers. A follower crashes and returns, and then the leader is cut off.
private struct InSyncReplicasRun {
  let story: ClusterStory
  private let minimumCount: Int
  private var writes: [(situation: String, acks: String, request: ClusterStory.Request)] = []
  /// The indexes of the writes that a consumer reads at the end.
  private var kept: [Int] = []

  init(_ settings: Demonstration.Settings, isRecorded: Bool) throws(EngineError) {
    minimumCount = settings[minimum]
    story = try ClusterStory(
      "stream cluster", settings,
      setup: ["topic create orders partitions=1 min.insync.replicas=\(minimumCount)"])
    if isRecorded { story.begin() }
    try loseFollower()
    try loseLeader()
    if case .rows(let rows) = try story.execute("consume orders from=beginning"),
      let column = rows.columns.firstIndex(where: { $0.name == "value" })
    {
      kept = try rows.cellTexts().compactMap { $0[column].flatMap { Int($0) } }
    }
  }

  @discardableResult
  private mutating func produce(_ situation: String, acks: String, waits: Bool = true)
    throws(EngineError) -> ClusterStory.Request
  {
    let request = try story.send(
      "produce orders acks=\(acks) \(writes.count)", shownAs: "produce with acks=\(acks)",
      as: "Ann", at: 0, waits: waits)
    writes.append((situation, acks, request))
    story.pass(5 * Ticks.millisecond)
    return request
  }

  private mutating func loseFollower() throws(EngineError) {
    try produce("all brokers run", acks: "all")
    story.scene(
      "acks=all",
      "With acks=all, the leader responds once every in-sync replica (ISR) has fetched the record.")
    try story.command(.fault(.stop(2)))
    let stalled = try produce("a follower has crashed", acks: "all", waits: false)
    story.pass(5 * Ticks.second)
    story.scene(
      "crash", "n3 crashes but is still in the ISR, so Ann's next record has to wait for it.",
      isFault: true)
    try story.wait { stalled.result != nil }
    story.pass(5 * Ticks.millisecond)
    story.scene(
      "shrink",
      "The controller fences n3 and removes it from the ISR, "
        + (stalled.hasSucceeded
          ? "so two replicas can commit the record." : "which is now too small for acks=all."))
    try story.command(.fault(.start(2)))
    try story.wait(for: "orders-0: ISR")
    story.pass(5 * Ticks.millisecond)
    story.scene(
      "expand", "n3 restarts, fetches the record that it missed, and joins the ISR again.")
  }

  private mutating func loseLeader() throws(EngineError) {
    try story.command(.fault(.partition([[0]])))
    try produce("the leader is cut off", acks: "1")
    story.scene(
      "acks=1",
      "Now the leader is cut off, but with acks=1 it acknowledges a record that only it has.",
      isFault: true)
    try story.wait(for: "orders-0: elects")
    story.pass(5 * Ticks.millisecond)
    story.scene(
      "failover", "A new controller elects another leader from the ISR, which lacks that record.")
    try story.command(.fault(.heal))
    try story.wait(for: "truncates orders-0")
    story.pass(5 * Ticks.millisecond)
    story.scene(
      "loss",
      "n1 returns and truncates its log to match the new leader, so the acknowledged record "
        + "is lost."
    )
    story.pass(5 * Ticks.second)
  }

  var report: DemonstrationReport {
    let rows = writes.enumerated().map { index, write in
      FigureTable.Row([
        write.situation, write.acks, write.request.hasSucceeded ? "acknowledged" : "error",
        Ticks.text(write.request.duration), kept.contains(index) ? "kept" : "lost",
      ])
    }
    func lostCount(acks: String) -> Int {
      writes.enumerated().count { $1.acks == acks && $1.request.hasSucceeded && !kept.contains($0) }
    }
    let stalled = writes[1].request
    return DemonstrationReport(
      "A partition has three replicas. A producer sends one record while all brokers run, "
        + "one after a "
        + "follower has crashed, and one after the leader has been cut off.",
      figures: [
        .table(
          FigureTable(
            ["situation", "acks", "response", "after", "at the end"].map { .init($0) }, rows: rows))
      ],
      verdicts: [
        Verdict("acks=all: no acknowledged loss", holds: lostCount(acks: "all") == 0),
        Verdict("acks=1: no acknowledged loss", holds: lostCount(acks: "1") == 0, expected: false),
        Verdict(
          "acks=all works with 2 replicas", holds: stalled.hasSucceeded, expected: minimumCount <= 2
        ),
        // A session expires 9 s after the last heartbeat, which was up to 2 s before the crash.
        Verdict(
          "wait until the ISR shrinks", Double(stalled.duration) / Double(Ticks.second),
          expected: 8.5, within: 1.5, decimals: 1, unit: " s"
        ).only(if: minimumCount <= 2),
      ],
      conclusion:
        "after a follower crashed, acks=all took \(Ticks.text(stalled.duration)); it lost "
        + "\(counted(lostCount(acks: "all"), "acknowledged record")), and acks=1 lost "
        + "\(lostCount(acks: "1"))"
    )
  }
}
