import EngineAPI

/// Traffic recorded from real drivers, in Base64, with one message or write per element.
package enum Recordings {
  package static func bytes(of text: String) -> [UInt8] {
    Base64.bytes(of: text.filter { !$0.isWhitespace }) ?? []
  }

}
