/// An open large object. It is valid until its transaction ends or its subtransaction rolls back.
struct LargeObjectDescriptor {
  static let writeMode: Int64 = 0x20000
  static let readMode: Int64 = 0x40000

  let object: Int64
  /// The subtransaction that opened the descriptor.
  let subtransaction: TransactionID
  /// A read-only descriptor sees the object as it was when it was opened. A writable one has no
  /// snapshot and sees the latest data.
  let snapshot: Visibility?
  var position: Int64 = 0
}
