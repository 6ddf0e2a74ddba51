import EngineAPI

/// A Paxos proposal number. Its timestamp becomes the timestamp of the proposed cells.
struct Ballot: Comparable, Sendable {
  var timestamp = Int64.min
  var node = 0

  static func < (one: Ballot, other: Ballot) -> Bool {
    (one.timestamp, one.node) < (other.timestamp, other.node)
  }
}

/// An update with the ballot under which it was proposed. An update without cells represents a
/// read-only round.
struct Proposal: Sendable {
  var ballot: Ballot
  var update: PartitionData
}

/// A replica's durable Paxos state for one partition.
struct PaxosState: Sendable {
  var promised = Ballot()
  /// The last accepted proposal that is not known to be committed.
  var accepted: Proposal?
  var committed: Proposal?

  init() {}

  init(_ reader: inout RecordReader) throws(RecordError) {
    func ballot(_ reader: inout RecordReader) throws(RecordError) -> Ballot {
      Ballot(timestamp: try reader.number(), node: try reader.number())
    }
    func proposal(_ reader: inout RecordReader) throws(RecordError) -> Proposal {
      Proposal(ballot: try ballot(&reader), update: try PartitionData(&reader))
    }
    promised = try ballot(&reader)
    (accepted, committed) = (try reader.optional(proposal), try reader.optional(proposal))
  }

  var encoded: [UInt8] {
    func append(_ ballot: Ballot, to bytes: inout [UInt8]) {
      bytes.append(number: ballot.timestamp)
      bytes.append(number: ballot.node)
    }
    var bytes: [UInt8] = []
    append(promised, to: &bytes)
    for proposal in [accepted, committed] {
      bytes.append(optional: proposal) { bytes, proposal in
        append(proposal.ballot, to: &bytes)
        proposal.update.append(to: &bytes)
      }
    }
    return bytes
  }
}
