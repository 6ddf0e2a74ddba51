extension ByteSearch {
  /// The smallest byte string that sorts after every string with a prefix.
  /// - Returns: nil if there is none, because all bytes of the prefix are 0xFF.
  public static func upperBound(ofPrefix prefix: [UInt8]) -> [UInt8]? {
    var bytes = prefix
    while let last = bytes.popLast() {
      if last < 0xFF {
        bytes.append(last + 1)
        return bytes
      }
    }
    return nil
  }
}
