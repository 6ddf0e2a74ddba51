/// How a family does the work of a ``Workload``; `#` stands for a number.
struct Candidate: Sendable {
  var family: String
  var opening: [String] = []
  var write: String
  var read: String
  /// Answers how many records there are.
  var count: String
  /// Several machines can share the data.
  var isSpread: Bool
  /// What one should know before one takes it.
  var remark: String
  /// A part of the work that it leaves to the application; nil if it does all of it.
  var lack: String?
}

/// What an application does most.
struct Workload: Sendable {
  /// `\decide` takes it.
  var name: String
  var summary: String
  var candidates: [Candidate]

  static let all = [links, readings, events, orders, texts, friends, jobs]

  static let keyspace =
    "CREATE KEYSPACE app WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}"
}
