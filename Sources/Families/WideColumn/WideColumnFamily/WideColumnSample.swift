import Samples
import WideColumnEngine

/// Writes the sample data sets with query-first modeling: one table per query, with a partition key
/// to match.
struct WideColumnSample: SampleWriter {
  /// A sample has one replica on a single node, and three on a cluster.
  private func script(
    in keyspace: String, _ lines: [String], contents: String, exampleQuery: String
  )
    -> SampleScript
  {
    func opening(_ factor: Int) -> String {
      "CREATE KEYSPACE \(keyspace) WITH replication = "
        + "{'class': 'SimpleStrategy', 'replication_factor': \(factor)};"
    }
    var script = SampleScript(
      statements: [opening(1), "USE \(keyspace);"] + lines, contents: contents,
      exampleQuery: exampleQuery)
    script.clusterOpening = opening(SampleKeyspace.clusterFactor)
    return script
  }

  private let comment = "comment = '\(SampleKeyspace.tableComment)'"

  private func quoted(_ text: String) -> String {
    "'" + text.split(separator: "'", omittingEmptySubsequences: false).joined(separator: "''") + "'"
  }

  private func insert(_ values: [String], into table: String) -> String {
    "INSERT INTO \(table) VALUES (\(values.joined(separator: ", ")));"
  }

  func script(for shop: Shop) -> SampleScript {
    var lines = [
      "CREATE TABLE customers (id int PRIMARY KEY, name text, city text) WITH \(comment);",
      """
      CREATE TABLE orders_by_customer (
        customer int, day date, id int, status text, total decimal, items map<text, int>,
        PRIMARY KEY (customer, day, id)) WITH CLUSTERING ORDER BY (day DESC, id DESC)
        AND \(comment);
      """,
    ]
    for customer in shop.customers {
      lines.append(
        insert(
          ["\(customer.id)", quoted(customer.name), quoted(customer.city)],
          into: "customers (id, name, city)"))
    }
    for order in shop.orders {
      let items = order.items.map {
        "\(quoted(shop.products[$0.product - 1].name)): \($0.quantity)"
      }
      lines.append(
        insert(
          [
            "\(order.customer)", quoted(order.day.text), "\(order.id)", quoted(order.status),
            money(shop.totalCents(of: order)), "{" + items.joined(separator: ", ") + "}",
          ], into: "orders_by_customer (customer, day, id, status, total, items)"))
    }
    return script(
      in: "shop", lines, contents: shop.contents,
      exampleQuery: "SELECT day, total, items FROM orders_by_customer WHERE customer = 1 LIMIT 3;")
  }

  func script(for social: Social) -> SampleScript {
    var lines = [
      "CREATE TABLE followers (person text, follower text, since date, PRIMARY KEY (person, "
        + "follower)) WITH \(comment);",
      """
      CREATE TABLE posts_by_author (
        author text, at timestamp, text text, likes set<text>, PRIMARY KEY (author, at))
        WITH CLUSTERING ORDER BY (at DESC)
        AND \(comment);
      """,
    ]
    for follow in social.follows {
      lines.append(
        insert(
          [quoted(follow.followed), quoted(follow.follower), quoted(follow.since.text)],
          into: "followers (person, follower, since)"))
    }
    for post in social.posts {
      let likes = "{" + post.likes.map(quoted).joined(separator: ", ") + "}"
      lines.append(
        insert(
          [quoted(post.author), "\(post.at.milliseconds)", quoted(post.text), likes],
          into: "posts_by_author (author, at, text, likes)"))
    }
    return script(
      in: "social", lines, contents: social.contents,
      exampleQuery: "SELECT follower, since FROM followers WHERE person = 'Ada';")
  }

  func script(for sensors: Sensors) -> SampleScript {
    var lines = [
      """
      CREATE TABLE readings (
        room text, day date, at timestamp, temperature decimal, humidity int,
        PRIMARY KEY ((room, day), at)) WITH CLUSTERING ORDER BY (at DESC)
        AND \(comment);
      """
    ]
    for reading in sensors.readings {
      lines.append(
        insert(
          [
            quoted(Sensors.rooms[reading.sensor - 1]), quoted(reading.at.day.text),
            "\(reading.at.milliseconds)", tenths(reading.temperature), "\(reading.humidity)",
          ], into: "readings (room, day, at, temperature, humidity)"))
    }
    return script(
      in: "sensors", lines, contents: sensors.contents,
      exampleQuery: "SELECT at, temperature FROM readings WHERE room = 'attic' AND day = "
        + "\(quoted(Sensors.day.text)) LIMIT 3;")
  }

  func script(for chat: Chat) -> SampleScript {
    var lines = [
      "CREATE TABLE rooms (name text PRIMARY KEY, members set<text>) WITH \(comment);",
      """
      CREATE TABLE messages_by_room (
        room text, at timestamp, author text, text text, PRIMARY KEY (room, at))
        WITH CLUSTERING ORDER BY (at DESC)
        AND \(comment);
      """,
    ]
    for room in chat.rooms {
      lines.append(
        insert(
          [quoted(room.name), "{" + room.members.map(quoted).joined(separator: ", ") + "}"],
          into: "rooms (name, members)"))
    }
    for message in chat.messages {
      lines.append(
        insert(
          [
            quoted(message.room), "\(message.at.milliseconds)", quoted(message.author),
            quoted(message.text),
          ], into: "messages_by_room (room, at, author, text)"))
    }
    return script(
      in: "chat", lines, contents: chat.contents,
      exampleQuery: "SELECT at, author, text FROM messages_by_room WHERE room = 'general' LIMIT 3;")
  }
}
