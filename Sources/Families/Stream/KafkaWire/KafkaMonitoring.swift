import EngineAPI
import StreamEngine
import Workbench

/// How `\view requests` reads Kafka's requests and responses. It shows only the API and the topics.
package var kafkaMonitoring: MonitorSupport {
  // A fetch counts as an empty poll until its response has records.
  let background: Set = [
    "ApiVersions", "Metadata", "Heartbeat", "FindCoordinator", "Fetch", "ListOffsets",
    "OffsetFetch", "InitProducerId", "SaslHandshake", "SaslAuthenticate",
    "GetTelemetrySubscriptions",
  ]
  var support = MonitorSupport()
  support.waitReasons = [("joingroup", "its group"), ("syncgroup", "its group")]
  support.describe = { request, text in
    let summary = request.summary
    text += summary.line.utf8
    var shape = RequestShape(hash: StableHash.hash(text))
    if background.contains(summary.operation) { shape.kind = .background }
    // Read-only requests bypass the session's record of its last statement.
    shape.isExplainable = ["Produce", "OffsetCommit", "CreateTopics"].contains(summary.operation)
    return shape
  }
  support.result = { request, outcome, shape in
    // The response to ApiVersions has an older header than `decoded(response:)` expects.
    guard let request = request as? KafkaRequest, request.name != "ApiVersions" else { return .ok }
    let isFetch = request.name == "Fetch"
    guard case .reply(.bulk(let bytes)) = outcome else { return isFetch ? .status("empty") : .ok }
    // A large fetch has records, which are not worth copying again.
    let response = isFetch && bytes.count > 16 << 10 ? nil : try? request.decoded(response: bytes)
    let topics = response?.list("topics") ?? []
    let partitions = topics.flatMap { $0.list("partitions") }
    let parts = (response.map { [$0] + $0.list("resources") } ?? []) + topics + partitions
    if let failed = parts.first(where: { $0.integer("error") != 0 }) {
      let code = failed.integer("error")
      if isFetch { shape.kind = .application }
      // Outside topics, a message may quote a setting or a login.
      let message = topics.isEmpty ? nil : failed.optionalText("message")
      return .failure(
        code: "error \(code)", message ?? "the response has Kafka's error code \(code)")
    }
    if request.name == "Produce", partitions.count == 1 {
      return .status("offset \(partitions[0].integer("offset"))")
    }
    guard isFetch else { return .ok }
    guard response == nil || partitions.contains(where: { !$0.bytes("records").isEmpty }) else {
      return .status("empty")
    }
    shape.kind = .application
    return .count(bytes.count, noun: "byte")
  }
  support.values = { ($0 as? KafkaRequest).flatMap { partitionsText(of: $0.fields) } }
  support.resultValues = { request, outcome in
    guard let request = request as? KafkaRequest, request.name == "Fetch",
      case .reply(.bulk(let bytes)) = outcome
    else { return nil }
    return (try? request.decoded(response: bytes)).flatMap(partitionsText)
  }
  return support
}

/// The offset or the first records of each partition in a request or response.
private func partitionsText(of message: MessageFields) -> String? {
  let shownCount = 5
  let texts = message.list("topics").flatMap { $0.list("partitions") }.compactMap {
    part -> String? in
    let name = "partition \(part.integer("partition"))"
    if part.value["offset"] != nil { return "\(name) offset \(part.integer("offset"))" }
    guard let records = try? part.records(countMax: shownCount + 1) else {
      return "\(name): corrupt records"
    }
    let shown = records.prefix(shownCount).map { key, value in
      (key.map { ValueExcerpt.quoted($0) + "=" } ?? "")
        + (value.map { ValueExcerpt.quoted($0) } ?? "null")
    }
    let more = records.count > shownCount ? ", …" : ""
    return shown.isEmpty ? nil : "\(name): \(shown.joined(separator: ", "))\(more)"
  }
  return texts.isEmpty ? nil : "[\(texts.joined(separator: "; "))]"
}
