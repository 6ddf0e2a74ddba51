import Samples

/// Writes the sample data sets as graphs, with entities as nodes linked by relationships.
struct GraphSample: SampleWriter {
  private func quoted(_ text: String) -> String { "'\(text)'" }

  /// Starts with a uniqueness constraint, which prevents loading a sample twice.
  private func script(
    _ name: String, unique label: String, _ key: String, _ statements: [String], _ contents: String,
    _ exampleQuery: String
  ) -> SampleScript {
    let constraint =
      "CREATE CONSTRAINT sample_\(name) FOR (n:\(label)) REQUIRE n.\(key) IS UNIQUE;"
    return SampleScript(
      statements: [constraint] + statements, contents: contents, exampleQuery: exampleQuery)
  }

  /// Builds one UNWIND statement that applies `rest` to each of the rows.
  private func unwind(_ rows: [String], _ rest: String) -> String {
    "UNWIND [\n  " + rows.joined(separator: ",\n  ") + "\n] AS row " + rest + ";"
  }

  func script(for shop: Shop) -> SampleScript {
    let customers = shop.customers.map {
      "{id: \($0.id), name: \(quoted($0.name)), city: \(quoted($0.city))}"
    }
    let products = shop.products.map {
      "{name: \(quoted($0.name)), category: \(quoted($0.category)), price: \(money($0.priceCents))}"
    }
    let bought = shop.orders.flatMap { order in
      order.items.map { item in
        "{customer: \(order.customer), product: \(quoted(shop.products[item.product - 1].name)), "
          + "day: date(\(quoted(order.day.text))), quantity: \(item.quantity)}"
      }
    }
    return script(
      "shop", unique: "Customer", "id",
      [
        unwind(customers, "CREATE (c:Customer) SET c = row"),
        unwind(products, "CREATE (p:Product) SET p = row"),
        unwind(
          bought,
          "MATCH (c:Customer {id: row.customer}), (p:Product {name: row.product}) "
            + "CREATE (c)-[:BOUGHT {day: row.day, quantity: row.quantity}]->(p)"),
      ], shop.contents,
      "MATCH (:Customer {name: 'Ada'})-[:BOUGHT]->(p)<-[:BOUGHT]-(other) RETURN DISTINCT "
        + "other.name ORDER BY other.name LIMIT 3;"
    )
  }

  func script(for social: Social) -> SampleScript {
    let people = social.people.map {
      "{name: \(quoted($0.name)), city: \(quoted($0.city)), born: \($0.born)}"
    }
    let follows = social.follows.map {
      "[\(quoted($0.follower)), \(quoted($0.followed)), date(\(quoted($0.since.text)))]"
    }
    let posts = social.posts.map {
      "{id: \($0.id), author: \(quoted($0.author)), text: \(quoted($0.text)), "
        + "likes: [\($0.likes.map(quoted).joined(separator: ", "))]}"
    }
    return script(
      "social", unique: "Person", "name",
      [
        unwind(people, "CREATE (p:Person) SET p = row"),
        unwind(
          follows,
          "MATCH (a:Person {name: row[0]}), (b:Person {name: row[1]}) "
            + "CREATE (a)-[:FOLLOWS {since: row[2]}]->(b)"),
        unwind(
          posts,
          "MATCH (a:Person {name: row.author}) CREATE (a)-[:POSTED]->(p:Post {id: row.id, text: "
            + "row.text}) WITH p, row UNWIND row.likes AS name MATCH (b:Person {name: name}) "
            + "CREATE (b)-[:LIKES]->(p)"
        ),
      ], social.contents,
      "MATCH (:Person {name: 'Ada'})-[:FOLLOWS*2]->(p) RETURN DISTINCT p.name;")
  }

  func script(for sensors: Sensors) -> SampleScript {
    let rooms = Sensors.rooms.map(quoted)
    let readings = sensors.readings.filter { $0.at.minute % 60 == 0 }.map {
      "[\(quoted(Sensors.rooms[$0.sensor - 1])), datetime({epochMillis: \($0.at.milliseconds)}), "
        + "\(tenths($0.temperature))]"
    }
    return script(
      "sensors", unique: "Room", "name",
      [
        unwind(rooms, "CREATE (:Room {name: row})"),
        unwind(
          readings,
          "MATCH (r:Room {name: row[0]}) CREATE (r)-[:READ]->(:Reading {at: row[1], temperature: "
            + "row[2]})"
        ),
      ], "\(Sensors.rooms.count) rooms, \(readings.count) readings",
      "MATCH (r:Room)-[:READ]->(t) RETURN r.name, max(t.temperature);")
  }

  func script(for chat: Chat) -> SampleScript {
    let members = chat.rooms.flatMap { room in
      room.members.map { "[\(quoted(room.name)), \(quoted($0))]" }
    }
    let messages = chat.messages.map {
      "{id: \($0.id), room: \(quoted($0.room)), author: \(quoted($0.author)), text: \"\($0.text)\"}"
    }
    return script(
      "chat", unique: "Channel", "name",
      [
        unwind(
          members,
          "MERGE (r:Channel {name: row[0]}) MERGE (m:Member {name: row[1]}) CREATE "
            + "(m)-[:IS_IN]->(r)"
        ),
        unwind(
          messages,
          "MATCH (m:Member {name: row.author}), (r:Channel {name: row.room}) "
            + "CREATE (m)-[:WROTE]->(:Message {id: row.id, text: row.text})-[:IN]->(r)"),
      ], chat.contents,
      "MATCH (a:Member)-[:IS_IN]->(:Channel)<-[:IS_IN]-(b) WHERE a.name = 'Ada' RETURN DISTINCT "
        + "b.name;"
    )
  }
}
