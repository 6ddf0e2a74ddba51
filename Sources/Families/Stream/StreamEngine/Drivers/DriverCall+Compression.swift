import EngineAPI

extension DriverCall {
  /// Rejects Zstandard batches in request versions that predate that codec.
  ///
  /// **Source:** KIP-110.
  /// - Parameter zstdVersion: the first version of the request that allows them.
  func checkCompression(of batches: [UInt8], zstdVersion: Int) throws(EngineError) {
    guard form.version < zstdVersion else { return }
    var rest = batches[...]
    while let header = rest.withUnsafeBytes({ BatchHeader($0) }) {
      guard header.attributes.compression != .zstd else {
        throw .kafka(
          "UnsupportedCompressionTypeException", .unsupported,
          "Zstandard batches need version \(zstdVersion) of the \(sent.name) request")
      }
      rest = rest.dropFirst(header.sizeBytes)
    }
  }
}
