import DocumentEngine

/// The members of a replica set. The primary changes it by one voter at a time, so the majorities
/// of two consecutive configurations overlap, and heartbeats spread it.
///
/// **Source:** Schultz et al., "Design and Analysis of a Logless Dynamic Reconfiguration Protocol"
/// (2021).
struct ReplicaSetConfiguration: Equatable {
  static let voterCountMax = 7

  /// The replica set's shard number; 0 without sharding.
  var shard: Int
  var version = 1
  /// The term of the last primary that adopted the configuration.
  var term = 0
  var members: [Int]
  /// A new member votes only after its initial sync.
  var voters: [Int]

  init(shard: Int, members: [Int]) {
    (self.shard, self.members, voters) = (shard, members, Array(members.prefix(Self.voterCountMax)))
  }

  static func name(ofShard shard: Int) -> String { "rs\(shard)" }

  var name: String { Self.name(ofShard: shard) }
  var majority: Int { voters.count / 2 + 1 }

  func isNewer(than other: ReplicaSetConfiguration) -> Bool {
    (term, version) > (other.term, other.version)
  }

  /// The highest value that a majority of the voters has reached.
  func majorityValue<Value: Comparable>(_ value: (Int) -> Value) -> Value {
    voters.map(value).sorted(by: >)[majority - 1]
  }
}

/// The state that a member keeps besides its data, as a BSON document in the file `member`:
/// `{term, votedTerm, shard, version, configTerm, members, voters}`.
struct MemberFile {
  static let name = "member"

  var term = 0
  /// The last term in which the member has voted.
  var votedTerm = 0
  var configuration: ReplicaSetConfiguration

  var bytes: [UInt8] {
    let document: BSONDocument = [
      "term": .integer(term), "votedTerm": .integer(votedTerm),
      "shard": .integer(configuration.shard), "version": .integer(configuration.version),
      "configTerm": .integer(configuration.term),
      "members": .array(configuration.members.map { .integer($0) }),
      "voters": .array(configuration.voters.map { .integer($0) }),
    ]
    return document.bytes
  }
}

extension MemberFile {
  /// - Returns: nil if the file is damaged.
  init?(_ bytes: [UInt8], nodeCount: Int) {
    guard let document = try? BSONDocument(checking: bytes), let term = document["term"]?.integer,
      let votedTerm = document["votedTerm"]?.integer, let shard = document["shard"]?.integer,
      let version = document["version"]?.integer, let configTerm = document["configTerm"]?.integer
    else { return nil }
    // A crash during `\join` can leave a member that the cluster never added.
    func nodes(_ field: String) -> [Int] {
      (document[field]?.array ?? []).compactMap(\.integer).filter { (0..<nodeCount).contains($0) }
    }
    var configuration = ReplicaSetConfiguration(shard: shard, members: nodes("members"))
    (configuration.version, configuration.term) = (version, configTerm)
    configuration.voters = nodes("voters")
    guard !configuration.voters.isEmpty else { return nil }
    self.init(term: term, votedTerm: votedTerm, configuration: configuration)
  }
}
