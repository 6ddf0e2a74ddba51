import EngineAPI

/// The properties of a result column that a prepared statement must keep. The source table is not
/// one of them, so a statement survives when its table is dropped and created again.
package struct ResultColumn: Equatable {
  var name: String
  var type: UInt32
  var modifier: Int32
}

extension ResultColumn {
  package init(_ column: Column) {
    self.init(
      name: column.name, type: column.typeIDs?.type ?? 0, modifier: column.typeIDs?.modifier ?? -1)
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    self.init(
      name: try reader.text(), type: try reader.number(),
      modifier: Int32(truncatingIfNeeded: try reader.signed()))
  }

  func append(to bytes: inout [UInt8]) {
    bytes.append(text: name)
    bytes.append(number: type)
    bytes.append(number: Int64(modifier))
  }
}
