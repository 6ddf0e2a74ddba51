import EngineAPI

extension OperationBatch {
  /// Adds the inserted and updated documents to the write digest. Deletions are left out, because
  /// the TTL monitor also makes them.
  func noteWrites(in budget: StatementBudget) {
    bytes.withUnsafeBytes { bytes in
      var reader = RecordReader(bytes)
      let isRead = (try? Self.noteWrites(&reader, in: budget)) != nil
      assert(isRead, "a batch has the documented format")
    }
  }

  private static func noteWrites(_ reader: inout RecordReader, in budget: StatementBudget)
    throws(RecordError)
  {
    _ = (try reader.signed(), try reader.fixed64())
    if try reader.byte() & termFlag != 0 { _ = try reader.varint() }
    while !reader.isAtEnd {
      switch Kind(rawValue: try reader.byte()) {
      case .collection:
        _ = (try reader.varint(), try reader.fixed64(), try reader.fixed64(), try reader.sized())
      case .insert:
        _ = try reader.varint()
        budget.noteWrite(try reader.sized())
      case .replace, .change:
        _ = try reader.varint()
        budget.noteWrite(try reader.sized())
        budget.noteWrite(try reader.sized())
      case .delete: _ = (try reader.varint(), try reader.sized())
      case .command: _ = (try reader.sized(), try reader.sized())
      case .before, .session: _ = try reader.sized()
      case nil: throw reader.makeError("unknown kind of operation")
      }
    }
  }
}
