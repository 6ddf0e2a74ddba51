import CDigests

/// libmd's state of an unfinished hash. A copy continues independently.
struct HashState {
  private let digest: Digest
  private var md5 = MD5_CTX()
  private var sha1 = SHA1_CTX()
  private var sha2 = SHA2_CTX()

  init(_ digest: Digest) {
    self.digest = digest
    switch digest {
    case .md5: MD5Init(&md5)
    case .sha1: SHA1Init(&sha1)
    case .sha224:
      // libmd 1.0 lacks SHA-224, a truncated SHA-256 with this initial state (FIPS 180-4, 5.3.2).
      SHA256Init(&sha2)
      sha2.state.st32 = (
        0xC105_9ED8, 0x367C_D507, 0x3070_DD17, 0xF70E_5939, 0xFFC0_0B31, 0x6858_1511, 0x64F9_8FA7,
        0xBEFA_4FA4
      )
    case .sha256: SHA256Init(&sha2)
    case .sha384: SHA384Init(&sha2)
    case .sha512: SHA512Init(&sha2)
    }
  }

  mutating func update(with message: UnsafeRawBufferPointer) {
    guard let bytes = message.baseAddress else { return }
    switch digest {
    case .md5: MD5Update(&md5, bytes, message.count)
    case .sha1: SHA1Update(&sha1, bytes, message.count)
    case .sha224, .sha256: SHA256Update(&sha2, bytes, message.count)
    case .sha384: SHA384Update(&sha2, bytes, message.count)
    case .sha512: SHA512Update(&sha2, bytes, message.count)
    }
  }

  /// The hash of the bytes so far, followed by `suffix`.
  func hash(appending suffix: UnsafeRawBufferPointer) -> [UInt8] {
    var state = self
    state.update(with: suffix)
    let capacity = digest == .sha224 ? Digest.sha256.sizeBytes : digest.sizeBytes
    return [UInt8](unsafeUninitializedCapacity: capacity) { result, count in
      switch digest {
      case .md5: MD5Final(result.baseAddress, &state.md5)
      case .sha1: SHA1Final(result.baseAddress, &state.sha1)
      case .sha224, .sha256: SHA256Final(result.baseAddress, &state.sha2)
      case .sha384: SHA384Final(result.baseAddress, &state.sha2)
      case .sha512: SHA512Final(result.baseAddress, &state.sha2)
      }
      count = digest.sizeBytes
    }
  }
}
