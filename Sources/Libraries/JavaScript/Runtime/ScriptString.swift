/// A string in either representation, indexed by UTF-16 code units without being copied.
enum ScriptString {
  case flat(String)
  case shared(SharedString)

  @inline(__always)
  init?(_ value: ScriptValue) {
    switch value {
    case .string(let text): self = .flat(text)
    case .sharedString(let text): self = .shared(text)
    default: return nil
    }
  }

  var value: ScriptValue {
    switch self {
    case .flat(let text): .string(text)
    case .shared(let text): .sharedString(text)
    }
  }

  /// The whole text as a `String`. A shared string is copied.
  var text: String {
    switch self {
    case .flat(let text): text
    case .shared(let text): text.text
    }
  }

  var sizeBytes: Int {
    switch self {
    case .flat(let text): text.utf8.count
    case .shared(let text): text.sizeBytes
    }
  }

  var unitCount: Int {
    switch self {
    case .flat(let text): text.unitCount
    case .shared(let text): text.unitCount
    }
  }

  /// The code unit at an offset; nil outside the string.
  func codeUnit(at offset: Int) -> UInt16? {
    guard offset >= 0, offset < unitCount else { return nil }
    switch self {
    case .flat(let text): return text.utf16[text.utf16.index(text.startIndex, offsetBy: offset)]
    case .shared(let text): return text.codeUnit(at: offset)
    }
  }

  /// Replacing or dropping a lone surrogate would corrupt text and packed bits silently.
  static let loneSurrogateMessage =
    "half of a surrogate pair (0xD800 to 0xDFFF) is not supported in a string"

  func isInsidePair(_ offset: Int) -> Bool {
    sizeBytes != unitCount && codeUnit(at: offset).map(UTF16.isTrailSurrogate) == true
  }

  /// `string[offset]`.
  func character(at offset: Int) -> ScriptValue {
    guard let unit = codeUnit(at: offset) else { return .undefined }
    guard let scalar = Unicode.Scalar(unit) else { return ScriptString(units: [unit]).value }
    return .string(String(scalar))
  }

  /// The string between two offsets. A long one is shared, so that slicing it again is cheap.
  func slice(_ range: Range<Int>, in realm: Realm) throws(ScriptError) -> ScriptValue {
    if range.isEmpty { return .string("") }
    if isIllFormed || isInsidePair(range.lowerBound) || isInsidePair(range.upperBound) {
      try realm.charge(bytes: 4 * range.count)
      return ScriptString(units: range.compactMap(codeUnit)).value
    }
    switch self {
    case .shared(let text): return text.slice(range)
    case .flat(let text):
      guard range.count >= SharedString.sizeBytesMin, range.count > text.unitCount / 2 else {
        return .string(text.units(range))
      }
      try realm.charge(bytes: 2 * text.utf8.count)
      return .sharedString(.copy(of: text.units(range)))
    }
  }

  /// A copy of the string between two offsets, which may exceed its ends.
  func text(_ range: Range<Int>) -> String {
    let range = range.clamped(to: 0..<unitCount)
    switch self {
    case .flat(let text): return text.units(range)
    case .shared(let text): return text.slice(range).string ?? ""
    }
  }

  /// The first occurrence of a string at or after an offset. The search looks at ever longer
  /// parts, so its cost depends on the distance to the match and not on the rest of the string.
  func firstIndex(of wanted: String, from offset: Int) -> Int? {
    if wanted.isEmpty { return offset }
    let start = codeUnit(at: offset).map(UTF16.isTrailSurrogate) == true ? offset + 1 : offset
    var width = 64 + 2 * wanted.unitCount
    while true {
      if let found = text(start..<start + width).firstUnit(of: wanted) { return start + found }
      if start + width >= unitCount { return nil }
      width *= 4
    }
  }
}

/// String concatenation and conversion.
extension Realm {
  var splitPairError: ScriptError {
    unsupported(
      "half of a surrogate pair is not supported here: use [...text] to get whole characters")
  }

  /// `a + b`, at a cost that is proportional to the shorter string when it is repeated.
  func concatenate(_ a: ScriptString, _ b: ScriptString) throws(ScriptError) -> ScriptString {
    let sizeBytes = a.sizeBytes + b.sizeBytes
    let atEnd = a.sizeBytes >= b.sizeBytes
    let (long, short) = atEnd ? (a, b) : (b, a)
    if short.sizeBytes == 0 { return long }
    if a.isIllFormed || b.isIllFormed {
      if sizeBytes <= Self.textLengthMax, case .shared(let text) = a,
        let result = text.illFormed(appending: b)
      {
        try charge(bytes: 64 + 3 * b.sizeBytes)
        return .shared(result)
      }
      try checkTextLength(sizeBytes)
      return ScriptString(units: a.units + b.units)
    }
    if sizeBytes < SharedString.sizeBytesMin || short.sizeBytes >= sizeBytes / 4 {
      if sizeBytes > 15 { try checkTextLength(sizeBytes) }
      return .flat(a.text + b.text)
    }
    if sizeBytes > Self.textLengthMax { throw rangeError("Invalid string length") }
    try charge(bytes: 64 + short.sizeBytes)
    let piece = short.text
    switch long {
    case .shared(let text):
      if let result = text.extendedWithoutCopying(by: piece, atEnd: atEnd) {
        return .shared(result)
      }
      try charge(bytes: sizeBytes)
      return .shared(text.copy(adding: piece, atEnd: atEnd))
    case .flat(let text):
      try charge(bytes: sizeBytes)
      let copy = SharedString.copy(of: text)
      return .shared(
        copy.extendedWithoutCopying(by: piece, atEnd: atEnd)
          ?? copy.copy(adding: piece, atEnd: atEnd))
    }
  }

  /// `String(value)`, without copying a shared string.
  func string(of value: ScriptValue) throws(ScriptError) -> ScriptString {
    if let string = ScriptString(value) { return string }
    return .flat(try text(of: value))
  }

  /// A value in which a well-formed shared string is replaced by a copy.
  @inline(__always)
  func flattened(_ value: ScriptValue) throws(ScriptError) -> ScriptValue {
    guard case .sharedString(let shared) = value, shared.illFormedUnits == nil else { return value }
    return .string(try text(of: value))
  }
}
