import DocumentFamily
import ServerKit
import TestKit
import Testing

/// `\connect` against Loupe's own server.
struct ProtocolTests {
  @Test(arguments: try GoldenScript.all(in: "Scripts/Connect"))
  func `server responses match the golden scripts`(script: GoldenScript) {
    ConnectedPrompt.check(script, among: [documentFamily])
  }

  @Test func `damaged messages crash neither the server nor the prompt`() throws {
    let fuzzer = try ProtocolFuzzer(documentFamily)
    let recordings = [Recordings.pymongo]
    fuzzer.checkRequests(recordings: recordings.map { $0.map(Recordings.bytes) })
    fuzzer.checkResponses()
  }
}
