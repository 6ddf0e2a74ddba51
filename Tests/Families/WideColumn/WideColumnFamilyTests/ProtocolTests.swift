import ServerKit
import TestKit
import Testing
import WideColumnFamily

/// `\connect` against Loupe's own server.
struct ProtocolTests {
  @Test(arguments: try GoldenScript.all(in: "Scripts/Connect"))
  func `server responses match the golden scripts`(script: GoldenScript) {
    ConnectedPrompt.check(script, among: [wideColumnFamily])
  }

  @Test func `damaged messages crash neither the server nor the prompt`() throws {
    let fuzzer = try ProtocolFuzzer(wideColumnFamily)
    let recordings = [Recordings.cassandra4, Recordings.cassandra5]
    fuzzer.checkRequests(recordings: recordings.map { $0.map(Recordings.bytes) })
    fuzzer.checkResponses()
  }
}
