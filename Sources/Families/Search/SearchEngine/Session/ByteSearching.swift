extension UnsafeBufferPointer<UInt8> {
  /// Whether the bytes contain `word` as a substring.
  func has(_ word: StaticString) -> Bool {
    let length = word.utf8CodeUnitCount
    guard length > 0, count >= length else { return false }
    return word.withUTF8Buffer { word in
      for start in 0...(count - length) where self[start] == word[0] {
        var offset = 1
        while offset < length, self[start + offset] == word[offset] { offset += 1 }
        if offset == length { return true }
      }
      return false
    }
  }
}

extension [UInt8] {
  /// Whether the bytes contain `word` as a substring.
  func has(_ word: StaticString) -> Bool { withUnsafeBufferPointer { $0.has(word) } }
}
