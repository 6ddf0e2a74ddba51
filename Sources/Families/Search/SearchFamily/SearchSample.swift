import Samples

/// Generates a sample index for full-text search.
struct SearchSample: SampleWriter {
  private func quoted(_ text: String) -> String { "\"\(text)\"" }

  /// Creates the index and loads all documents in one bulk request that also refreshes.
  private func script(
    _ index: String, _ fields: String, _ documents: [(id: Int, body: String)], _ contents: String,
    _ question: String
  ) -> SampleScript {
    let lines = documents.map { "{\"index\": {\"_id\": \"\($0.id)\"}}\n\($0.body)\n" }.joined()
    return SampleScript(
      probe: "HEAD /\(index)",
      statements: [
        "PUT /\(index) {\"mappings\": {\"properties\": {\(fields)}}}",
        "POST /\(index)/_bulk?refresh=true\n" + lines,
      ], contents: contents, exampleQuery: question)
  }

  func script(for shop: Shop) -> SampleScript {
    script(
      "products",
      "\"name\": {\"type\": \"text\"}, \"category\": {\"type\": \"keyword\"}, "
        + "\"price\": {\"type\": \"float\"}, \"stock\": {\"type\": \"integer\"}",
      shop.products.map {
        (
          $0.id,
          "{\"name\": \(quoted($0.name)), \"category\": \(quoted($0.category)), "
            + "\"price\": \(money($0.priceCents)), \"stock\": \($0.stock)}"
        )
      }, "\(shop.products.count) products",
      "GET /products/_search?q=category:books&filter_path=hits.hits._source")
  }

  func script(for social: Social) -> SampleScript {
    script(
      "posts",
      "\"author\": {\"type\": \"keyword\"}, \"text\": {\"type\": \"text\", "
        + "\"analyzer\": \"english\"}, \"likes\": {\"type\": \"integer\"}",
      social.posts.map {
        (
          $0.id,
          "{\"author\": \(quoted($0.author)), \"text\": \(quoted($0.text)), "
            + "\"likes\": \($0.likes.count)}"
        )
      }, "\(social.posts.count) posts",
      "GET /posts/_search?sort=likes:desc&size=3&filter_path=hits.hits._source")
  }

  func script(for sensors: Sensors) -> SampleScript {
    script(
      "readings",
      "\"room\": {\"type\": \"keyword\"}, \"at\": {\"type\": \"date\"}, "
        + "\"temperature\": {\"type\": \"float\"}, \"humidity\": {\"type\": \"integer\"}",
      sensors.readings.enumerated().map { index, reading in
        (
          index + 1,
          "{\"room\": \(quoted(Sensors.rooms[reading.sensor - 1])), "
            + "\"at\": \(reading.at.milliseconds), \"temperature\": "
            + "\(tenths(reading.temperature)), "
            + "\"humidity\": \(reading.humidity)}"
        )
      }, sensors.contents,
      "GET /readings/_search {\"size\": 0, \"aggs\": {\"rooms\": {\"terms\": {\"field\": "
        + "\"room\"}, \"aggs\": {\"warmest\": {\"max\": {\"field\": \"temperature\"}}}}}}")
  }

  func script(for chat: Chat) -> SampleScript {
    script(
      "messages",
      "\"room\": {\"type\": \"keyword\"}, \"author\": {\"type\": \"keyword\"}, "
        + "\"at\": {\"type\": \"date\"}, \"text\": {\"type\": \"text\", \"analyzer\": \"english\"}",
      chat.messages.map {
        (
          $0.id,
          "{\"room\": \(quoted($0.room)), \"author\": \(quoted($0.author)), "
            + "\"at\": \($0.at.milliseconds), \"text\": \(quoted($0.text))}"
        )
      }, "\(chat.messages.count) messages",
      "GET /messages/_search?q=text:lunch&filter_path=hits.hits._source")
  }
}
