import com.rabbitmq.client.*;
import java.util.*;
import java.util.concurrent.*;

/** Checks RabbitMQ's Java client on one node, or with "failover" in a cluster whose node stops. */
public class RabbitClient {
  public static void main(String[] arguments) throws Exception {
    boolean failover = arguments[0].equals("failover");
    ConnectionFactory factory = new ConnectionFactory();
    factory.setUri(System.getenv("AMQP_URL"));
    factory.setNetworkRecoveryInterval(200);
    factory.setThreadFactory(task -> {
      Thread thread = new Thread(task);
      thread.setDaemon(true);
      return thread;
    });
    AddressResolver nodes =
        () -> Arrays.asList(Address.parseAddresses(System.getenv("LOUPE_QUEUE_NODES")));
    Connection connection = failover ? factory.newConnection(nodes) : factory.newConnection();
    Channel channel = connection.createChannel();
    channel.queueDeclare("jobs", true, false, false, Map.of("x-queue-type", "quorum"));
    channel.confirmSelect();
    publish(channel, "first");

    if (failover) {
      CountDownLatch recovery = new CountDownLatch(1);
      ((Recoverable) connection).addRecoveryListener(new RecoveryListener() {
        public void handleRecovery(Recoverable recoverable) { recovery.countDown(); }

        public void handleRecoveryStarted(Recoverable recoverable) {}
      });
      int node = nodes.getAddresses().stream().map(Address::getPort).toList()
          .indexOf(connection.getPort()) + 1;
      String stop = "queue \\stop n" + node;
      expect(new ProcessBuilder("loupe", "control", stop).start().waitFor() == 0, stop);
      expect(recovery.await(60, TimeUnit.SECONDS), "the connection recovers");
    }
    publish(channel, "second");
    for (String body : List.of("first", "second")) {
      GetResponse message = channel.basicGet("jobs", false);
      expect(message != null && new String(message.getBody()).equals(body), body + " arrives");
      channel.basicAck(message.getEnvelope().getDeliveryTag(), false);
    }
    connection.close();
  }

  static void publish(Channel channel, String body) throws Exception {
    channel.basicPublish("", "jobs", MessageProperties.PERSISTENT_BASIC, body.getBytes());
    channel.waitForConfirmsOrDie(60_000);
  }

  static void expect(boolean holds, String claim) {
    if (!holds) throw new AssertionError(claim);
  }
}
