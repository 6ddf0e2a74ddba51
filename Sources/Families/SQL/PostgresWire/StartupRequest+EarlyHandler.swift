import EngineAPI
import Server

extension StartupRequest {
  /// Handles SSLRequest, GSSENCRequest and CancelRequest, as a ``Service/EarlyHandler``. A client
  /// negotiates encryption before it cancels, so both must be handled while a statement is running.
  static func handleEarly(at bytes: [UInt8], _ cancellations: Cancellations) -> [UInt8]? {
    guard bytes.count == 8 || bytes.count == 16, bytes[0...2].allSatisfy({ $0 == 0 }),
      bytes[3] == bytes.count, let code = BigEndian.integer(Array(bytes[4..<8]), as: UInt32.self)
    else { return nil }
    if bytes.count == 8 {
      if code == sslCode, cancellations.offersTLS { return [UInt8(ascii: "S")] }
      return isEncryptionRequest(code) ? [UInt8(ascii: "N")] : nil
    }
    guard code == cancelCode else { return nil }
    cancellations.cancel(key: Array(bytes[8...]))
    return []
  }
}
