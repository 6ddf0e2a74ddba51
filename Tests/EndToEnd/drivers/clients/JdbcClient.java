import java.sql.*;

/** Checks JDBC_DATABASE_URL on one node, or with "failover" on a cluster whose primary stops. */
public class JdbcClient {
  public static void main(String[] arguments) throws Exception {
    String url = System.getenv("JDBC_DATABASE_URL");
    try (Connection db = DriverManager.getConnection(url)) {
      db.createStatement().execute("CREATE TABLE orders AS SELECT 1 AS id");
    }
    if (arguments[0].equals("failover")) {
      ProcessBuilder control = new ProcessBuilder(
          "loupe", "control", "sql \\advance 1s", "sql \\stop n1", "sql@n3 SELECT pg_promote();");
      if (control.start().waitFor() != 0) throw new AssertionError("the failover failed");
    }
    try (Connection db = DriverManager.getConnection(url)) {
      int count = db.createStatement().executeUpdate("UPDATE orders SET id = 2");
      if (count != 1) throw new AssertionError("updated " + count + " rows");
    }
  }
}
