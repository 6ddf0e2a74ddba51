import EngineAPI

/// What real drivers have sent, a message or a write an element, in Base64.
package enum Recordings {
  package static func bytes(of text: String) -> [UInt8] {
    Base64.bytes(of: text.filter { !$0.isWhitespace }) ?? []
  }

}
