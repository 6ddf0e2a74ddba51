import EngineAPI

/// Describes result columns, and encodes values in the format and encoding that the client
/// requested.
struct ResultEncoder {
  let session: SQLSession

  // MARK: - Results

  /// Encodes a non-null result value in the format that the client requested.
  func cell(_ value: SQLValue, _ type: SQLType, at column: Int, _ forms: ResultFormats?)
    throws(EngineError) -> [UInt8]
  {
    let encoding = forms == nil ? nil : session.settings.clientEncoding
    guard forms?.isBinary(at: column) == true else {
      let text = try TextForm.printed(value, as: type, &session.evaluation)
      return try encoding?.encoded(text) ?? text
    }
    guard let encoding else { return try BinaryForm.printed(value, as: type, &session.evaluation) }
    var context = session.evaluation
    context.binaryEncoding = encoding
    return try BinaryForm.printed(value, as: type, &context)
  }
}
