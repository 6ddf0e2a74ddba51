import Topologies

extension ReplicationSupport {
  /// MongoDB's errors and its default write concern.
  static var mongoDB: ReplicationSupport {
    var support = ReplicationSupport()
    support.defaultMode = .majority
    support.errors.readOnly = ("NotWritablePrimary", "not primary")
    support.errors.unconfirmed = ("WriteConcernFailed", "waiting for replication timed out")
    support.errors.unconfirmedRead = (
      "ReadConcernMajorityNotAvailableYet",
      "Read concern majority reads are currently not possible."
    )
    support.errors.tooFewNodes = ("UnsatisfiableWriteConcern", "Not enough data-bearing nodes")
    support.errors.lostTransactionCode = "NoSuchTransaction"
    return support
  }
}
