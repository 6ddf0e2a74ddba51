/// One server of a cluster, as another server sees it.
package struct ServerStatus: Sendable {
  package let name: String
  /// The Bolt address, as `host:port`.
  package let address: String
  package let isPrimary: Bool
  package var isWriter = false
  /// Its last committed transaction; nil if the server did not respond.
  package var transactionID: Int?

  package init(name: String, address: String, isPrimary: Bool) {
    (self.name, self.address, self.isPrimary) = (name, address, isPrimary)
  }

  var isAvailable: Bool { transactionID != nil }
}
