import Samples

/// Writes sample data as tables with primary and foreign keys.
struct SQLSample: SampleWriter {
  private func script(_ statements: [String], _ contents: String, _ query: String)
    -> SampleScript
  {
    SampleScript(
      statements: ["BEGIN;"] + statements + ["COMMIT;"], rollback: "ROLLBACK;",
      contents: contents, exampleQuery: query)
  }

  /// Builds a single INSERT for all rows of a table.
  private func insert(_ rows: [[String]], into table: String) -> String {
    "INSERT INTO \(table) VALUES\n"
      + rows.map { "  (" + $0.joined(separator: ", ") + ")" }.joined(separator: ",\n") + ";"
  }

  private func quoted(_ text: String) -> String {
    "'" + text.split(separator: "'", omittingEmptySubsequences: false).joined(separator: "''") + "'"
  }

  func script(for shop: Shop) -> SampleScript {
    let items = shop.orders.flatMap { order in
      order.items.map { ["\(order.id)", "\($0.product)", "\($0.quantity)"] }
    }
    return script(
      [
        """
        CREATE TABLE customers (
          id integer PRIMARY KEY, name text NOT NULL, city text NOT NULL, joined date NOT NULL);
        """,
        """
        CREATE TABLE products (
          id integer PRIMARY KEY, name text NOT NULL UNIQUE, category text NOT NULL,
          price numeric(8,2) NOT NULL, stock integer NOT NULL CHECK (stock >= 0));
        """,
        """
        CREATE TABLE orders (
          id integer PRIMARY KEY, customer_id integer NOT NULL REFERENCES customers,
          day date NOT NULL, status text NOT NULL);
        """,
        """
        CREATE TABLE order_items (
          order_id integer REFERENCES orders, product_id integer REFERENCES products,
          quantity integer NOT NULL, PRIMARY KEY (order_id, product_id));
        """,
        insert(
          shop.customers.map {
            ["\($0.id)", quoted($0.name), quoted($0.city), quoted($0.joined.text)]
          },
          into: "customers"),
        insert(
          shop.products.map {
            ["\($0.id)", quoted($0.name), quoted($0.category), money($0.priceCents), "\($0.stock)"]
          }, into: "products"),
        insert(
          shop.orders.map {
            ["\($0.id)", "\($0.customer)", quoted($0.day.text), quoted($0.status)]
          }, into: "orders"),
        insert(items, into: "order_items"),
      ], shop.contents,
      "SELECT name, count(*) FROM customers JOIN orders ON customer_id = customers.id GROUP BY "
        + "name ORDER BY 2 DESC, name LIMIT 3;"
    )
  }

  func script(for social: Social) -> SampleScript {
    script(
      [
        "CREATE TABLE people (name text PRIMARY KEY, city text NOT NULL, born integer NOT NULL);",
        """
        CREATE TABLE follows (
          follower text REFERENCES people, followed text REFERENCES people, since date NOT NULL,
          PRIMARY KEY (follower, followed));
        """,
        """
        CREATE TABLE posts (
          id integer PRIMARY KEY, author text NOT NULL REFERENCES people, at timestamp NOT NULL,
          text text NOT NULL, likes text[] NOT NULL);
        """,
        insert(
          social.people.map { [quoted($0.name), quoted($0.city), "\($0.born)"] }, into: "people"),
        insert(
          social.follows.map { [quoted($0.follower), quoted($0.followed), quoted($0.since.text)] },
          into: "follows"),
        insert(
          social.posts.map {
            [
              "\($0.id)", quoted($0.author), quoted($0.at.text), quoted($0.text),
              quoted("{" + $0.likes.joined(separator: ",") + "}"),
            ]
          }, into: "posts"),
      ], social.contents,
      "SELECT followed, count(*) FROM follows GROUP BY followed ORDER BY 2 DESC;")
  }

  func script(for sensors: Sensors) -> SampleScript {
    script(
      [
        "CREATE TABLE sensors (id integer PRIMARY KEY, room text NOT NULL);",
        """
        CREATE TABLE readings (
          sensor_id integer REFERENCES sensors, at timestamp, temperature numeric(4,1) NOT NULL,
          humidity integer NOT NULL, PRIMARY KEY (sensor_id, at));
        """,
        insert(
          Sensors.rooms.enumerated().map { ["\($0 + 1)", quoted($1)] }, into: "sensors"),
        insert(
          sensors.readings.map {
            ["\($0.sensor)", quoted($0.at.text), tenths($0.temperature), "\($0.humidity)"]
          }, into: "readings"),
      ], sensors.contents,
      "SELECT room, avg(temperature)::numeric(4,1) FROM readings JOIN sensors ON id = sensor_id "
        + "GROUP BY room;"
    )
  }

  func script(for chat: Chat) -> SampleScript {
    script(
      [
        "CREATE TABLE rooms (name text PRIMARY KEY, members text[] NOT NULL);",
        """
        CREATE TABLE messages (
          id integer PRIMARY KEY, room text NOT NULL REFERENCES rooms, author text NOT NULL,
          at timestamp NOT NULL, text text NOT NULL);
        """,
        insert(
          chat.rooms.map {
            [quoted($0.name), quoted("{" + $0.members.joined(separator: ",") + "}")]
          },
          into: "rooms"),
        insert(
          chat.messages.map {
            ["\($0.id)", quoted($0.room), quoted($0.author), quoted($0.at.text), quoted($0.text)]
          }, into: "messages"),
      ], chat.contents, "SELECT at, author, text FROM messages WHERE room = 'general' ORDER BY at;")
  }
}
