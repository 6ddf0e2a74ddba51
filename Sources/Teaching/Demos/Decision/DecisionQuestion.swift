/// A question that `\decide` asks at a terminal.
public struct DecisionQuestion: Sendable {
  /// One option that the user can choose.
  public struct Choice: Sendable {
    public var word: String
    public var meaning: String
  }

  /// The option name in the command, such as `loss` in `loss=none`; empty for the workload.
  public var name: String
  public var text: String
  public var choices: [Choice]
  /// The default choice.
  public var defaultChoice: String

  init(_ name: String, _ text: String, _ choices: [(String, String)], defaultChoice: String) {
    (self.name, self.text, self.defaultChoice) = (name, text, defaultChoice)
    self.choices = choices.map { Choice(word: $0.0, meaning: $0.1) }
  }

  /// Formats a choice as an argument of `\decide`.
  public func word(for choice: String) -> String { name.isEmpty ? choice : "\(name)=\(choice)" }

  /// Whether the question applies, given the earlier choices. A single machine has no stale
  /// replicas.
  public func applies(after words: [String]) -> Bool {
    name != "reads" || words.contains("machines=many")
  }

  /// All questions, in the order in which they are asked.
  public static let all = [
    DecisionQuestion(
      "", "What is the application's main workload?", Workload.all.map { ($0.name, $0.summary) },
      defaultChoice: Workload.links.name),
    DecisionQuestion(
      "machines", "How much data is there?",
      [("one", "it fits on one machine"), ("many", "it needs several machines")],
      defaultChoice: "one"),
    DecisionQuestion(
      "reads", "May a read return stale data?",
      [("old", "yes, briefly"), ("latest", "no, not on any replica")], defaultChoice: "old"),
    DecisionQuestion(
      "loss", "Which writes may a power failure lose?",
      [
        ("second", "those of the last second"), ("none", "no acknowledged write"),
        ("typical", "assume the typical need of this workload"),
      ], defaultChoice: "typical"),
    DecisionQuestion(
      "size", "Does the data fit in memory?",
      [
        ("typical", "assume the typical size for this workload"),
        ("memory", "yes, with its growth"),
        ("disk", "no"),
      ], defaultChoice: "typical"),
    DecisionQuestion(
      "queries", "Do you know all queries in advance?",
      [("known", "yes"), ("adhoc", "no, there will be ad hoc queries")], defaultChoice: "known"),
  ]
}
