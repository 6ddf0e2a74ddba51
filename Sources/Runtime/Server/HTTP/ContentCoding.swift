import Compression
import EngineAPI

/// The compression of an HTTP body, as named by `Content-Encoding` and `Accept-Encoding`.
///
/// **Source:** RFC 9110, sections 8.4 and 12.5.3. **Differs:** from OpenSearch, which ignores an
/// unknown `Content-Encoding` and closes the connection if a body is corrupt.
package enum ContentCoding: String {
  case gzip, deflate

  /// The reason why a body cannot be decoded.
  package enum Failure: Error {
    case unsupported(String)
    case undecodable(ContentCoding, DecompressionError)
  }

  private init?(named name: String) {
    self.init(rawValue: name.hasPrefix("x-") ? String(name.dropFirst(2)) : name)
  }

  /// The coding that a client prefers; nil if it accepts neither.
  init?(accepted header: String) {
    var weights: [String: Double] = [:]
    for item in Self.items(of: header) {
      let weight = item.split(separator: "=").dropFirst().last.map { Double($0) ?? 0 }
      weights[String(item.prefix { $0 != ";" })] = weight ?? 1
    }
    let (gzip, deflate) = (weights["gzip"] ?? weights["*"], weights["deflate"] ?? weights["*"])
    guard gzip ?? 0 > 0 || deflate ?? 0 > 0 else { return nil }
    self = gzip ?? 0 >= deflate ?? 0 ? .gzip : .deflate
  }

  private static func items(of header: String) -> [String] {
    header.lowercased().filter { !$0.isWhitespace }.split(separator: ",").map(String.init)
  }

  func encode(_ body: [UInt8]) -> [UInt8] {
    body.withUnsafeBytes { (self == .gzip ? Codec.gzip : .zlib).compress($0) }
  }

  /// Undoes the codings that a `Content-Encoding` header lists.
  package static func decode(_ body: [UInt8], as header: String?, sizeBytesMax: Int) throws(Failure)
    -> [UInt8]
  {
    guard let header, !body.isEmpty else { return body }
    // Some clients put the character set into this header.
    let names = items(of: header).filter { $0 != "identity" && $0 != "utf-8" }
    guard let name = names.first else { return body }
    guard names.count == 1, let coding = ContentCoding(named: name) else {
      throw .unsupported(header)
    }
    // "deflate" means zlib's format, but some programs leave out its header.
    let hasZlibHeader =
      body.count > 1 && body[0] & 0x0F == 8 && (Int(body[0]) << 8 | Int(body[1])) % 31 == 0
    let codec: Codec = coding == .gzip ? .gzip : hasZlibHeader ? .zlib : .deflate
    return try body.withUnsafeBytes { bytes in
      Result { () throws(DecompressionError) in
        try codec.decompress(bytes, sizeBytesMax: sizeBytesMax)
      }
    }.mapError { Failure.undecodable(coding, $0) }.get()
  }
}

extension ContentCoding.Failure {
  package var reason: String {
    switch self {
    case .unsupported(let name): "Content-Encoding [\(name)] is not supported; use gzip or deflate"
    case .undecodable(let coding, let error): "the \(coding.rawValue) body \(error)"
    }
  }

  var refusal: HTTPRefusal {
    let status =
      switch self {
      case .unsupported: 415
      case .undecodable(_, .tooLarge): 413
      case .undecodable: 400
      }
    return HTTPRefusal(status, reason)
  }
}
