import EngineAPI

/// Implements `TextEncoder`, `TextDecoder`, `btoa` and `atob`.
///
/// **Source:** WHATWG's Encoding and HTML standards. **Differs:** only UTF-8 can be decoded.
extension Realm {
  func addTextEncoderMethods(to prototype: ScriptObject) {
    addGetter("encoding", to: prototype) { _ in .string("utf-8") }
    addMethods(
      to: prototype,
      [
        "encode": { call throws(ScriptError) in
          let text = call[0] === ScriptValue.undefined ? "" : try call.realm.text(of: call[0])
          let buffer = try call.realm.newBuffer(copying: Array(text.utf8)[...])
          return call.realm.value(of: call.realm.newView(of: buffer, .byte))
        },
        "encodeInto": { call throws(ScriptError) in
          guard let array = call[1].object?.content.typedArray, array.type.intrinsic == .uint8
          else {
            throw call.realm.typeError("The \"dest\" argument must be an instance of Uint8Array")
          }
          let all = Array(try call.realm.text(of: call[0]).utf8)
          try call.realm.charge(bytes: all.count)
          let bytes = all.prefix(array.count).withoutPartialCharacter
          array.buffer.bytes.replaceSubrange(array.range(of: bytes.indices), with: bytes)
          let read = Double(String(decoding: bytes, as: UTF8.self).unitCount)
          return .object(
            call.realm.object(["read": .number(read), "written": .number(Double(bytes.count))]))
        },
      ])
    addClass("TextEncoder", 0, to: prototype) { call throws(ScriptError) in
      try call.realm.instance(TextEncoderObject(), for: call)
    }
  }

  func addTextDecoderMethods(to prototype: ScriptObject) {
    func isSet(_ option: String, _ call: Invocation) throws(ScriptError) -> Bool {
      call[1].isNullish ? false : try call.realm.get(call[1], option).isTruthy
    }
    addGetter("encoding", to: prototype) { _ in .string("utf-8") }
    let decode: NativeFunction = { call throws(ScriptError) in
      let (realm, input) = (call.realm, call[0].object)
      let decoder = try realm.receiver(call.this.object?.host as? TextDecoderObject, "TextDecoder")
      let viewed = input?.content.view.map { $0.buffer.bytes[$0.range] }
      let bytes = viewed ?? (input?.host as? ScriptBuffer)?.bytes[...]
      guard bytes != nil || call[0].isNullish else {
        throw realm.typeError("The \"input\" argument must be an ArrayBuffer or a view of one")
      }
      try realm.checkTextLength(bytes?.count ?? 0)
      guard let text = decoder.decode(bytes ?? [], isLast: try !isSet("stream", call)) else {
        throw realm.typeError("The encoded data was not valid for encoding utf-8")
      }
      return .string(text)
    }
    addMethods(to: prototype, ["decode": decode])
    addClass("TextDecoder", 0, to: prototype) { call throws(ScriptError) in
      let label = call[0].isNullish ? "utf-8" : try call.realm.text(of: call[0])
      guard ["utf-8", "utf8"].contains(label.lowercased()) else {
        throw call.realm.rangeError("The \"\(label)\" encoding is not supported: use UTF-8")
      }
      let decoder = TextDecoderObject()
      (decoder.isFatal, decoder.keepsMark) = try (isSet("fatal", call), isSet("ignoreBOM", call))
      return try call.realm.instance(decoder, for: call)
    }
  }

  static func encodeBase64(_ call: Invocation) throws(ScriptError) -> ScriptValue {
    let units = try call.realm.text(of: call[0]).utf16
    guard units.allSatisfy({ $0 < 256 }) else { throw call.realm.invalidCharacter() }
    return .string(Base64.text(of: units.map { UInt8($0) }))
  }

  static func decodeBase64(_ call: Invocation) throws(ScriptError) -> ScriptValue {
    let letters = Array(try call.realm.text(of: call[0]).utf8).filter { !ASCII.isSpace($0) }
    let paddingCount = letters.count { $0 == UInt8(ascii: "=") }
    guard paddingCount <= (letters.count % 4 == 0 ? 2 : 0),
      let bytes = Base64.bytes(of: String(decoding: letters, as: UTF8.self))
    else { throw call.realm.invalidCharacter() }
    return .string(String(decoding: bytes.map { UInt16($0) }, as: UTF16.self))
  }

  private func invalidCharacter() -> ScriptError {
    throwing(.object(error("InvalidCharacterError", "Invalid character")))
  }
}

private final class TextEncoderObject: HostObject {
  let className = "TextEncoder"
}

private final class TextDecoderObject: HostObject {
  let className = "TextDecoder"
  var isFatal = false
  /// Whether a byte order mark at the start is part of the text.
  var keepsMark = false
  /// The start of a character that the next chunk of a stream completes.
  private var pending: [UInt8] = []
  private var isAtStart = true

  /// - Returns: nil if the bytes are invalid, and errors are fatal.
  func decode(_ chunk: ArraySlice<UInt8>, isLast: Bool) -> String? {
    let all: [UInt8] = pending + chunk
    var bytes = isLast ? all[...] : all[...].withoutPartialCharacter
    pending = Array(all[bytes.endIndex...])
    if isAtStart, !keepsMark, bytes.starts(with: "\u{FEFF}".utf8) { bytes.removeFirst(3) }
    isAtStart = isLast || isAtStart && bytes.endIndex == 0
    if isFatal { return String(validating: bytes, as: UTF8.self) }
    return String(decoding: bytes, as: UTF8.self)
  }
}

extension ArraySlice<UInt8> {
  /// UTF-8 text without an incomplete last character.
  fileprivate var withoutPartialCharacter: ArraySlice<UInt8> {
    guard let lead = suffix(3).lastIndex(where: { !UTF8.isContinuation($0) }) else { return self }
    return (~self[lead]).leadingZeroBitCount > endIndex - lead ? self[..<lead] : self
  }
}
