import EngineAPI
import SQLSyntax

/// A point in a transaction that it can roll back to.
struct RollbackPoint {
  var liveCount = 0
  var catalogCount = 0
  var deferredCount = 0
  /// The number of SET CONSTRAINTS statements.
  var deferralCount = 0
  var settings: Settings?

  init(_ transaction: Transaction, settings: Settings? = nil) {
    liveCount = transaction.liveIDs.count
    catalogCount = transaction.catalogChanges.count
    deferredCount = transaction.deferredChecks.count
    deferralCount = transaction.earlierDeferrals.count
    self.settings = settings
  }

  private init() {}

  /// The start of the transaction.
  static let transactionStart = RollbackPoint()
}
