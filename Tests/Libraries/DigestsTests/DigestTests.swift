import Digests
import EngineAPI
import Testing

@Suite struct DigestTests {
  private static func hex(_ bytes: [UInt8]) -> String { Hexadecimal.text(of: bytes) }

  /// Test vectors from RFC 1321, A.5, and the examples for FIPS 180-4.
  @Test(arguments: [
    (Digest.md5, "900150983cd24fb0d6963f7d28e17f72"),
    (Digest.sha1, "a9993e364706816aba3e25717850c26c9cd0d89d"),
    (Digest.sha224, "23097d223405d8228642a477bda255b32aadbce4bda0b3f7e36c9da7"),
    (Digest.sha256, "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"),
    (
      Digest.sha384,
      "cb00753f45a35e8bb5a03d699ac65007272c32ab0eded1631a8b605a43ff5bed"
        + "8086072ba1e7cc2358baeca134c825a7"
    ),
    (
      Digest.sha512,
      "ddaf35a193617abacc417349ae20413112e6fa4e89a97ea20a9eeee64b55d39a"
        + "2192992a274fc1a836ba3c23a3feebbd454d4423643ce80e2a9ac94fa54ca49f"
    ),
  ])
  func `the hash of abc matches the published vector`(digest: Digest, expected: String) {
    #expect(Self.hex(digest.hash(Array("abc".utf8))) == expected)
  }

  /// The hashes of 0 to 259 bytes, hashed together. The values are from Python's `hashlib`.
  @Test(arguments: [
    (Digest.md5, "12a4f2ed7d758d49c49689e726cf93be"),
    (Digest.sha1, "c20920a01adec8c5279c8a078a9cb5b5"),
    (Digest.sha224, "2b6ea53e9e3ccf1e75fff9a4f35a8781"),
    (Digest.sha256, "171bfb0940d0a66bff1d806bf25854ad"),
    (Digest.sha384, "629d9dd929e01f9de965be48b982e7d3"),
    (Digest.sha512, "07a4303a896861cbd92e9635e5df16d9"),
  ])
  func `the padding is correct at every length`(digest: Digest, prefix: String) {
    let message = (0..<260).map { UInt8(truncatingIfNeeded: $0) }
    let hashes = message.indices.flatMap { digest.hash(Array(message[..<$0])) }
    #expect(Self.hex(digest.hash(hashes)).hasPrefix(prefix))
  }

  /// Test case 6 of RFC 2202 and of RFC 4231, whose key is longer than a block.
  @Test(arguments: [
    (Digest.md5, "6b1ab7fe4bd7bf8f0b62e6ce61b9d0cd"),
    (Digest.sha1, "aa4ae5e15272d00e95705637ce8a3b55ed402112"),
    (Digest.sha224, "95e9a0db962095adaebe9b2d6f0dbce2d499f112f2d2b7273fa6870e"),
    (Digest.sha256, "60e431591ee0b67f0d8a26aacbf5b77f8e0bc6213728c5140546040f0ee37f54"),
    (
      Digest.sha384,
      "4ece084485813e9088d2c63a041bc5b44f9ef1012a2b588f3cd11f05033ac4c6"
        + "0c2ef6ab4030fe8296248df163f44952"
    ),
    (
      Digest.sha512,
      "80b24263c7c1a3ebb71493c1dd7be8b49b46d1f41b4aeec1121b013783f8f352"
        + "6b56d037e05f2598bd0fd2215d6a1e5295e64f73f63f0aec8b915a985d786598"
    ),
  ])
  func `the HMAC matches the published vector`(digest: Digest, expected: String) {
    let key = [UInt8](repeating: 0xAA, count: digest == .md5 || digest == .sha1 ? 80 : 131)
    let message = Array("Test Using Larger Than Block-Size Key - Hash Key First".utf8)
    #expect(Self.hex(digest.hmac(message, key: key)) == expected)
  }

  /// The values are from Python's `hashlib` and `hmac`.
  @Test func `SCRAM derives the known keys`() {
    let keys = SCRAMKeys(.sha1, password: "pencil", salt: Array("salt".utf8), rounds: 4096)
    #expect(Self.hex(keys.storedKey) == "c54f148cdd2ab4f4c884b1e18b8cb539927af88d")
    #expect(Self.hex(keys.serverKey) == "302d9ccf0d45a3d9a918e6f5f13e08a5aebc37ad")
  }

  /// The SHA-1 rows are from RFC 6070, the others from Python's `hashlib`.
  @Test(arguments: [
    (Digest.sha1, 1, "0c60c80f961f0e71f3a9b524af6012062fe037a6"),
    (Digest.sha1, 4096, "4b007901b765489abead49d926f721d065a429c1"),
    (Digest.sha256, 2, "ae4d0c95af6b46d32d0adff928f06dd02a303f8ef3c251dfd6e2d85a95474c43"),
    (
      Digest.sha512, 2,
      "e1d9c16aa681708a45f5c7c4e215ceb66e011a2e9f0040713f18aefdb866d53c"
        + "f76cab2868a39b9f7840edce4fef5a82be67335c77a6068e04112754f27ccf4e"
    ),
  ])
  func `PBKDF2 derives the known key`(digest: Digest, rounds: Int, expected: String) {
    let key = digest.pbkdf2(Array("password".utf8), salt: Array("salt".utf8), rounds: rounds)
    #expect(Self.hex(key) == expected)
  }
}
