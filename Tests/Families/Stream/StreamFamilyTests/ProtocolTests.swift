import ServerKit
import StreamFamily
import TestKit
import Testing

/// `\connect` against Loupe's own server.
struct ProtocolTests {
  @Test(arguments: try GoldenScript.all(in: "Scripts/Connect"))
  func `server responses match the golden scripts`(script: GoldenScript) {
    ConnectedPrompt.check(script, among: [streamFamily])
  }

  @Test func `a group that the classic protocol cannot describe is not called dead`() {
    Fuzzing.onLargeStack {
      let prompt = ConnectedPrompt([streamFamily])
      for line in ["\\connect kafka://h", "produce t x", "consume t group=g from=beginning"] {
        _ = prompt.reply(line)
      }
      // Kafka 4 gives this state to its new consumer groups.
      prompt.network.alter = { response in
        var response = response
        guard let state = response.firstRange(of: [0, 5] + "Empty".utf8) else { return response }
        response.replaceSubrange(state, with: [0, 4] + "Dead".utf8)
        response[3] -= 1
        return response
      }
      #expect(prompt.reply("group list") == #"{"group": "g", "state": "unknown", "members": null}"#)
      let view = prompt.reply("\\view group g")
      #expect(view.contains("unknown") && view.contains("t-0") && !view.contains("Dead"), "\(view)")
    }
  }

  @Test func `damaged messages crash neither the server nor the prompt`() throws {
    let fuzzer = try ProtocolFuzzer(streamFamily)
    let recordings = [Recordings.kafkaProducer, Recordings.kafkaConsumer]
    fuzzer.checkRequests(recordings: recordings.map { $0.map(Recordings.bytes) })
    fuzzer.checkResponses()
  }
}
