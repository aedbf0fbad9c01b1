package io.github.distributedsupervisor.containers;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.Network.Ipam;
import java.util.stream.IntStream;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.Network;

/**
 * The network that connects only the nodes. A node always gets the same address when it is connected, like a machine
 * whose cable was unplugged.
 */
final class MemberNetwork implements AutoCloseable {

    /** The DNS name of all connected nodes, like that of a headless service in Kubernetes. */
    static final String SERVICE = "wall-members";

    private static final int FIRST_ADDRESS = 10;

    private final DockerClient docker = DockerClientFactory.lazyClient();
    private final Network network;
    private final String addressOfZero;

    MemberNetwork() {
        String subnet = freeSubnet();
        // Docker allows chosen addresses only in a network with a chosen subnet
        network = Network.builder()
                .createNetworkCmdModifier(command -> command.withInternal(true)
                        .withIpam(new Ipam().withConfig(new Ipam.Config().withSubnet(subnet))))
                .build();
        addressOfZero = subnet.substring(0, subnet.indexOf('/'));
        network.getId();
    }

    /** Lets Docker choose the subnet of a temporary network. */
    private String freeSubnet() {
        try (Network probe = Network.newNetwork()) {
            return docker.inspectNetworkCmd()
                    .withNetworkId(probe.getId())
                    .exec()
                    .getIpam()
                    .getConfig()
                    .get(0)
                    .getSubnet();
        }
    }

    String address(int number) {
        return addressOfZero.substring(0, addressOfZero.lastIndexOf('.') + 1) + (FIRST_ADDRESS + number);
    }

    /** The addresses of the nodes from 1 to {@code count}. */
    String addresses(int count) {
        return String.join(
                ",", IntStream.rangeClosed(1, count).mapToObj(this::address).toList());
    }

    void connect(String containerId, int number) {
        docker.connectToNetworkCmd()
                .withNetworkId(network.getId())
                .withContainerId(containerId)
                .withContainerNetwork(new ContainerNetwork()
                        .withAliases(SERVICE)
                        .withIpamConfig(new ContainerNetwork.Ipam().withIpv4Address(address(number))))
                .exec();
    }

    void disconnect(String containerId) {
        docker.disconnectFromNetworkCmd()
                .withNetworkId(network.getId())
                .withContainerId(containerId)
                .withForce(true)
                .exec();
    }

    @Override
    public void close() {
        network.close();
    }
}
