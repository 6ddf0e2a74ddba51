/// Commands that compare two settings under load. Each side names its family, so the commands work
/// at any prompt.
package struct LoadExperiment: Equatable, Sendable {
  /// The experiments that demos suggest, by the demo's name.
  package static let byDemonstration: [String: LoadExperiment] = [
    "cap": LoadExperiment(
      "see what a quorum costs before and during a partition",
      sides: ["cql cluster regions=a,b,c; ONE", "cql cluster regions=a,b,c; QUORUM"],
      steps: [#"\load 4/s"#, #"\advance 5s"#, #"\partition a"#, #"\advance 10s"#]),
    "raft": LoadExperiment(
      "compare Raft's failover with Redis Sentinel's",
      sides: ["kv raft", "kv sentinel down_after=5s"],
      steps: [#"\load 4/s"#, #"\advance 5s"#, #"\stop n1"#, #"\advance 15s"#]),
    "replication": LoadExperiment(
      "see a failover lose writes under load", sides: ["sql replicas async", "sql replicas semi"],
      steps: [#"\load 2/s"#, #"\advance 10s"#, #"\partition n1"#, #"\advance 45s"#]),
    "hotkey": LoadExperiment(
      "see a hot key overload six shards as it does three",
      sides: ["kv sharded capacity=10/s", "kv sharded nodes=6 capacity=10/s"],
      steps: [#"kv \load 15/s INCR hot"#, #"\advance 6s"#]),
  ]

  let introduction: String
  package let commands: [String]

  private init(_ purpose: String, sides: [String], steps: [String]) {
    introduction = "To \(purpose), type at the prompt:"
    let settings = sides.map { "\"\($0)\"" }.joined(separator: " vs ")
    commands = ["\\compare \(settings)"] + steps + ["\\compare off"]
  }
}
